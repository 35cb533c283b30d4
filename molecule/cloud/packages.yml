---
- name: Create a package repository with the binaries
  hosts: master-1,master-2,node-2
  gather_facts: false
  become: true
  tasks:
    - name: Create the repository
      ansible.builtin.script:
        cmd: ../default/repository.sh cluster {{ kube_version }} {{ container_runtime_version }} {{ container_runtime_cni_version }}
      changed_when: true

- name: Test a cluster with packages, a stacked etcd and a pod network from manifests
  hosts: localhost
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook:
      - ansible-playbook
      - --inventory={{ playbook_dir }}/steps/packages_inventory.yml
      - --inventory={{ playbook_dir }}/../lab/inventory
      - --extra-vars=kube_admin_kubeconfig={{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/packages.conf
  tasks:
    - name: Run site, and fail if the status shows a problem
      ansible.builtin.command:
        argv: "{{ playbook + ['quorum.kube.site'] }}"
      environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
      register: ran
      changed_when: true
      failed_when: ran.rc != 0 or ran.stdout is not search('everything is healthy|% full')

    - name: "O12: containerd is held, and the manifests have replaced the default network"
      ansible.builtin.command:
        argv:
          - "{{ lab }}"
          - exec
          - node-2
          - --
          - sh
          - -exc
          - test "$(apt-mark showhold containerd.io)" = containerd.io; test "$(ls /etc/cni/net.d)" = 10-lab.conflist
      changed_when: false

    - name: Reset the hosts
      ansible.builtin.command:
        argv: "{{ playbook + ['--extra-vars=kube_reset_confirm=packages', 'quorum.kube.reset'] }}"
      changed_when: true

    - name: Restart the hosts to remove the links and routes of that network
      ansible.builtin.command:
        argv: ["{{ lab }}", "{{ item.1 }}", "{{ item.0 }}"]
      changed_when: true
      loop: "{{ ['master-1', 'master-2', 'node-2'] | product(['kill', 'start']) }}"

- name: Verify that the reset leaves no traces
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Check the host against its saved state
      ansible.builtin.script:
        cmd: ../cluster/steps/traces.sh compare
      changed_when: false
