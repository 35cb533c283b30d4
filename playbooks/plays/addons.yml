---
- name: Set up the add-ons
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node'], only=__scope | default(none)) }}"
  gather_facts: false
  any_errors_fatal: false
  tags: addons
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    # A backup has the add-ons, and a restore returns to its state.
    - name: Stop if there is no add-on to change
      ansible.builtin.meta: end_play
      when: __only_addons | default(kube_addons | default([])) | length == 0 or __restore is defined
      tags: always

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Renew the lock
      ansible.builtin.include_tasks: ../tasks/lock.yml
      run_once: true

    - name: Update the add-ons
      quorum.kube.internal.addons:
        addons: "{{ __only_addons | default(kube_addons) }}"
        kubeconfig: "{{ __topology.kubeconfig }}"
        kubernetes_version: "{{ __topology.version }}"
        scheduler_config: "{{ __topology.scheduler_config }}"
        pod_subnet: "{{ __topology.pod_subnet }}"
        data_dirs: "{{ __topology.kubelets | items2dict('node_name', 'data_dir') }}"
        only_pod_node: "{{ __topology.only_pod_node }}"
        bundle_dir: "{{ [__topology.source_dir, kube_source_platform | default('')] | select | join('/') if __topology.source == 'local' else '' }}"
        timeout: "{{ (300 * kube_timeout_factor | default(1) | float) | int }}"
      run_once: true
      register: __addons
      notify: the cluster has changed
      failed_when: false

    - name: Stop if an add-on has failed
      ansible.builtin.include_tasks:
        file: ../tasks/stop.yml
        apply:
          tags: addons
      vars:
        __reason: "{{ __addons.msg }}"
      when: __addons.msg is defined

  handlers:
    - name: Save that the run has changed the cluster
      ansible.builtin.import_tasks: ../tasks/changed.yml
