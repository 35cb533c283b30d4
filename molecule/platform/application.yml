---
- name: Test the application and its volume, through MetalLB and Traefik
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    note: written before the pod was deleted
    address: "{{ service.resources[0].status.loadBalancer.ingress[0].ip }}"
  tasks:
    - name: Issue a certificate
      ansible.builtin.command:
        cmd: >-
          openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=notes.example.com
          -addext subjectAltName=DNS:notes.example.com -keyout notes.key -out notes.crt
        chdir: "{{ lab_dir }}"
      changed_when: true

    - name: Create the Secret of the Ingress
      kubernetes.core.k8s:
        definition:
          apiVersion: v1
          kind: Secret
          metadata: {name: notes-tls, namespace: notes}
          type: kubernetes.io/tls
          data:
            tls.crt: "{{ lookup('ansible.builtin.file', lab_dir ~ '/notes.crt', rstrip=false) | b64encode }}"
            tls.key: "{{ lookup('ansible.builtin.file', lab_dir ~ '/notes.key', rstrip=false) | b64encode }}"
      diff: false

    - name: Wait until MetalLB gives Traefik an address
      kubernetes.core.k8s_info:
        kind: Service
        namespace: traefik
        name: traefik
      register: service
      until: service.resources[0].status.loadBalancer.ingress is defined
      retries: 60
      delay: 2

    - name: Write a note
      ansible.builtin.import_tasks: steps/note.yml
      vars: {request: "--data {{ note | quote }}"}

    - name: Get the pod
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: notes
      register: pods

    - name: Delete the pod
      kubernetes.core.k8s:
        state: absent
        kind: Pod
        namespace: notes
        name: "{{ pods.resources[0].metadata.name }}"
        wait: true
        wait_sleep: 1

    - name: Get the note from the new pod
      ansible.builtin.import_tasks: steps/note.yml
      vars: {request: --get}
