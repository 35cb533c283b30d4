---
- name: Serve the web site of the first guide, with its commands
  hosts: localhost
  gather_facts: false
  environment:
    KUBECONFIG: "{{ one_vm_project }}/inventory/.kube/kubernetes.conf"
    PATH: "{{ lookup('pipe', lab_root ~ '/tests/assets/fetch kubectl') }}:{{ lookup('env', 'PATH') }}"
    PYTHONPATH: "{{ lookup('env', 'ANSIBLE_COLLECTIONS_PATH') }}:{{ lookup('env', 'PYTHONPATH') }}"
  tasks:
    - name: Delete the Secret of an earlier attempt
      ansible.builtin.command: kubectl delete secret web-tls --ignore-not-found
      register: deleted
      changed_when: deleted.stdout != ''

    - name: Create the certificate and the application
      ansible.builtin.command:
        cmd: "{{ item }}"
        chdir: "{{ one_vm_project }}"
      loop:
        - >-
          openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=web.example.com
          -addext subjectAltName=DNS:web.example.com -keyout web.key -out web.crt
        - kubectl create secret tls web-tls --cert=web.crt --key=web.key
        - kubectl apply -f web.yml
        - kubectl rollout status deployment/web --timeout=180s
      changed_when: true

    - name: Get the first page in both IP families
      ansible.builtin.import_tasks: steps/https.yml
      vars:
        addresses: ["{{ hostvars['master-1'].ansible_host }}", "[{{ one_vm_prefix }}183]"]
        page: ""
        text: Hello from a volume

    # A new pod would write the first page again, so grow.yml asks for this one.
    - name: Write a second page into the volume
      ansible.builtin.command: kubectl exec deployment/web -- sh -c 'echo written on one VM >/www/note.txt'
      changed_when: true

    - name: Verify that why finds nothing wrong
      ansible.builtin.command: "{{ ansible_playbook_python }} -m ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli why ingress/web"
      changed_when: false
