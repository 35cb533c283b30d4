---
# Leaves an adopted cluster to plain kubeadm: -e kube_confirm=unmanage:NAME. See docs/guides/existing-cluster.md.
# To resume an interrupted run, repeat it. The status would miss what this run removes, so only the nodes' effects are checked.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: unmanage}

- name: Plan the end of the adoption
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Get the files and objects of the collection
      quorum.kube.internal.unmanage_info: &traces
        cluster: "{{ inventory_hostname == __topology.control_plane[0] }}"
      register: __traces
      failed_when: false
      ignore_unreachable: true

    - name: Check and show the plan
      quorum.kube.internal.plan:
        operation: unmanage
        results: __traces
      run_once: true
      register: __unmanage
      failed_when: false

    - name: Stop if the plan has errors
      ansible.builtin.include_tasks: tasks/stop.yml
      vars:
        __reason: "{{ __unmanage.msg }}"
      when: __unmanage.hosts is not defined

    - name: Check what works on the node, and wait for the API, DNS and a test pod (90 s for each that fails)
      quorum.kube.internal.node_effects:
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        ignore: "{{ __topology.verify_ignore }}"
      register: __effects_before
      failed_when: false

    - name: Check the hosts
      ansible.builtin.import_tasks: tasks/next_batch.yml

- name: Leave the kubelets to kubeadm
  hosts: &hosts "{{ '!all' if ansible_check_mode else groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  serial: "{{ groups | quorum.kube.cluster_hosts | quorum.kube.internal.batch_sizes(hostvars | default({})) }}"
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Move the kubelet's settings into the files of kubeadm
      quorum.kube.internal.unmanage:
        step: kubelet
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
      register: __kubelet_step

    - name: Check the node  # noqa: no-handler
      ansible.builtin.import_tasks: tasks/effects.yml
      when: __kubelet_step is changed

    - name: Check the batch
      ansible.builtin.import_tasks: tasks/next_batch.yml

- name: Remove the services, objects and records of the collection
  hosts: *hosts
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Renew the lock
      ansible.builtin.import_tasks: tasks/lock.yml

    - name: Remove the certificate timer
      quorum.kube.internal.certificate_timer:
        enabled: false
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        address: "{{ __topology.by_name[inventory_hostname].address }}"

    # A timer of the user can have the same name. The role's uninstall would also remove /etc/kubernetes/etcd.
    - name: Remove the timer for etcd snapshots
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: backup/remove_timer
        rolespec_validate: false
      when: "'/etc/systemd/system/etcd-backup.service' in __traces.paths"

    - name: Remove the roles that the cluster does not need
      ansible.builtin.include_role:
        name: quorum.kube.{{ __role }}
        tasks_from: uninstall
      loop: [backup_repository, host_metrics, offline_bundle, ssh_trust]
      loop_control:
        loop_var: __role
      vars:
        ssh_trust_cluster_name: "{{ __topology.cluster_name }}"

    - name: Remove the objects, and restore CoreDNS
      quorum.kube.internal.unmanage:
        step: cluster
      when: inventory_hostname == __topology.control_plane[0]

    - name: Check the node
      ansible.builtin.import_tasks: tasks/effects.yml

    - name: Remove the remaining services and the records
      quorum.kube.internal.unmanage:
        step: files

- name: End the run
  ansible.builtin.import_playbook: plays/end.yml

- name: Verify the result
  hosts: *hosts
  gather_facts: false
  become: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Remove the directory of the lock
      quorum.kube.internal.remove_files:
        files: [/run/quorum.kube]
      changed_when: false

    - name: Get the files and objects that remain
      quorum.kube.internal.unmanage_info: *traces
      register: __remains

    - name: Show what stays
      quorum.kube.internal.plan:
        operation: unmanaged
        results: __remains
      run_once: true
