---
- name: Add a VIP and two control plane nodes in one run
  hosts: localhost
  gather_facts: false
  vars:
    # kube-proxy has the endpoint in its configuration, and the static pods are no workload.
    get_containers: >-
      {{ one_vm_kubectl }} get pods --all-namespaces --field-selector=spec.nodeName=master-1
      --selector=k8s-app!=kube-proxy,tier!=control-plane --output=jsonpath={..containerStatuses[*].containerID}
  tasks:
    - name: Start two more hosts
      ansible.builtin.command: "{{ lab_command }} up --hosts master-2,master-3"
      changed_when: true

    - name: Edit the inventory
      ansible.builtin.copy:
        content: "{{ edit | to_nice_yaml }}"
        dest: "{{ one_vm_project }}/inventory/more.yml"
        mode: "0644"
      vars:
        edit:
          all:
            vars: {kube_ha_mode: keepalived, kube_ha_address: "{{ one_vm_prefix }}100", kube_ha_name: api.k8s.example.com}
          kube_control_plane:
            hosts:
              master-2: {kube_node_ip: "{{ one_vm_prefix }}184"}
              master-3: {kube_node_ip: "{{ one_vm_prefix }}185"}
          kube_node:
            children: {kube_control_plane: {}}

    - name: Get the containers before the run
      ansible.builtin.command: "{{ get_containers }}"
      register: before
      changed_when: false

    - name: Grow the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: ["{{ one_vm_project }}/site.yml"]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml

    - name: No container has restarted
      ansible.builtin.command: "{{ get_containers }}"
      register: after
      changed_when: false
      failed_when: not before.stdout or before.stdout.split() | difference(after.stdout.split()) | length > 0

    - name: The control plane nodes are in kube_node, so none has a taint
      ansible.builtin.command: "{{ one_vm_kubectl }} get nodes --output=jsonpath={..spec.taints}"
      register: taints
      changed_when: false
      failed_when: taints.rc != 0 or taints.stdout | trim != ''

    - name: Replace the pod of the web site, which must return to its volume
      ansible.builtin.command: "{{ one_vm_kubectl }} {{ item }}"
      loop: [rollout restart deployment/web, rollout status deployment/web --timeout=180s]
      changed_when: true

    - name: Get its data through the first host, with the certificate that pebble has issued
      ansible.builtin.import_tasks: steps/https.yml
      vars:
        addresses: ["{{ hostvars['master-1'].ansible_host }}", "[{{ one_vm_prefix }}183]"]
        ca: root.crt
        page: note.txt
        text: written on one VM

    - name: Verify that Traefik runs only on the first host
      ansible.builtin.command: "{{ one_vm_kubectl }} get pods --namespace=traefik --output=jsonpath={..spec.nodeName}"
      register: nodes
      changed_when: false
      failed_when: nodes.stdout != 'master-1'

    - name: Turn off the first host
      ansible.builtin.command: "{{ lab_command }} kill master-1"
      changed_when: true

    - name: "L7: the other nodes run a new pod through the VIP"
      ansible.builtin.command: "{{ one_vm_kubectl | replace('master-1', 'master-2') }} {{ item }}"
      loop:
        - >-
          run survivor --image=quorum.invalid/web:1 --overrides='{"spec": {"nodeName": "master-3"}}'
        - wait pod/survivor --for=condition=Ready
      retries: 10
      delay: 3
      changed_when: true
