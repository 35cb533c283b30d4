---
- name: Serve the web site of the first guide, with its commands
  hosts: localhost
  gather_facts: false
  environment: "{{ one_vm_environment }}"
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
        ca: web.crt
        page: ""
        text: Hello from a volume

    # A new pod would write the first page again, so grow.yml asks for this one.
    - name: Write a second page into the volume
      ansible.builtin.command: kubectl exec deployment/web -- sh -c 'echo written on one VM >/www/note.txt'
      changed_when: true

    - name: Verify that why finds nothing wrong
      ansible.builtin.command: "{{ one_vm_why }}"
      changed_when: false

    - name: Verify that only root can enter the directory of the volumes
      ansible.builtin.command: "{{ lab_command }} exec master-1 -- stat --format=%a:%U /opt/local-path-provisioner"
      register: directory
      changed_when: false
      failed_when: directory.stdout != '700:root'

    - name: Verify that the volume has the type local
      ansible.builtin.command: kubectl get persistentvolumes --output=jsonpath={..spec.local.path}
      register: volume
      changed_when: false
      failed_when: volume.stdout is not match('/opt/local-path-provisioner/pvc-')

    - name: Stop the pod of the site
      ansible.builtin.command: kubectl scale deployment/web --replicas=0
      changed_when: true

    - name: Wait until that pod is gone
      ansible.builtin.command: kubectl wait pods --selector=app=web --for=delete --timeout=180s
      changed_when: false

    - name: Verify that a site without pods returns 503
      ansible.builtin.uri:
        url: https://{{ hostvars['master-1'].ansible_host }}/
        headers: {Host: web.example.com}
        validate_certs: false
        use_proxy: false
        status_code: 503
      retries: 10
      delay: 2

    - name: Start the site again, and stop Traefik with a typo in its nodeSelector
      ansible.builtin.command: kubectl {{ item }}
      loop:
        - scale deployment/web --replicas=1
        - >-
          patch daemonset/traefik --namespace=traefik
          --patch='{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/os": "Linux"}}}}}'
        - rollout status deployment/web --timeout=180s
        - wait pods --namespace=traefik --all --for=delete --timeout=180s
      changed_when: true

    - name: Verify that why names Traefik
      ansible.builtin.command: "{{ one_vm_why }}"
      register: answer
      changed_when: false
      failed_when: answer.rc != 1 or 'DaemonSet traefik/traefik' not in answer.stdout

    - name: Start Traefik again
      ansible.builtin.command: kubectl rollout {{ item }} daemonset/traefik --namespace=traefik
      loop: [undo, status --timeout=180s]
      changed_when: true
