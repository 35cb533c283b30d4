---
- name: Adopt a cluster that is too old for the roles, and upgrade it
  hosts: localhost
  gather_facts: false
  vars:
    first: 1.29.4
    path: [1.30.3, 1.31.4, 1.32.3, "{{ adopt_old_version }}"]
  tasks:
    - name: Download the binaries, and write the images of each version
      ansible.builtin.command:
        argv: ["{{ operate_root }}/tests/assets/fetch", --copy, "cluster@{{ item }}"]
      changed_when: false
      loop: "{{ [first] + path }}"

    - name: Destroy the previous cluster
      ansible.builtin.include_tasks: steps/blank_hosts.yml

    - name: Follow the guide for the old version
      ansible.builtin.include_tasks: steps/by_hand.yml
      vars:
        options: --version {{ first }} --control-plane master-1 --no-endpoint

    # The budget of web blocks the drain of the only node that can run its pods.
    - name: Let the control plane node run workloads
      ansible.builtin.command:
        argv: "{{ adopt_shell + ['kubectl_on master-1 taint nodes master-1 node-role.kubernetes.io/control-plane-'] }}"
      changed_when: true

    - name: Run the playbooks that work with it
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: "{{ item }}"
      loop:
        - [quorum.kube.discover, "--extra-vars=kube_discover_dir={{ adopt_inventory }}"]
        - [quorum.kube.adopt]
        - [quorum.kube.certificates, --extra-vars=kube_certificate_renew_all=true]
        - [quorum.kube.backup]
        - [quorum.kube.status]

    - name: Add the repository of each version
      ansible.builtin.command:
        argv: "{{ adopt_shell + ['repositories ' ~ item ~ ' ' ~ path | join(' ')] }}"
      changed_when: true
      loop: [master-1, node-1]

    - name: Select the oldest version of the roles
      ansible.builtin.lineinfile:
        path: "{{ adopt_inventory }}/group_vars/all.yml"
        regexp: "^kube_version:"
        line: 'kube_version: "{{ path | last }}"'

    - name: Verify that another playbook stops until the cluster runs it
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.maintenance]
        rejected: (?s)the cluster runs {{ first }}.*quorum.kube.upgrade

    - name: Upgrade the cluster, and complete its setup
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: ["quorum.kube.{{ item }}"]
      loop: [upgrade, site, status]

    - name: Verify the status
      ansible.builtin.include_tasks: steps/healthy.yml

    - name: Verify the versions, and that kube-proxy has kept its settings
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          test "$(kubectl_on master-1 get nodes | grep -c ' Ready .* v{{ path | last }}$')" = 2
          kubectl_on master-1 get --namespace=kube-system daemonset/kube-proxy --output=wide | grep -F 'kube-proxy:v{{ path | last }}'
          kubectl_on master-1 get --namespace=kube-system configmap/kube-proxy --output=yaml | grep -F 'maxPerCore: 0'
      changed_when: false
