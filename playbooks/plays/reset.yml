---
# This play must work with an inventory that preflight rejects, so it does not load the topology.
# remove_node sets __reset_hosts, and must not release the volumes of a node whose reset has failed.
- name: Reset the hosts
  hosts: "{{ __reset_hosts | default(groups | quorum.kube.cluster_hosts or '!all') }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    ansible_ssh_transfer_method: piped
    __cluster_name: "{{ kube_cluster_name | default('kubernetes') }}"
    __source: "{{ kube_source | default('urls') }}"
  tasks:
    - name: Fail if the cluster of the host is unknown
      ansible.builtin.assert:
        that: inventory_hostname in __run.checked
        fail_msg: "{{ inventory_hostname }} is not reset: {{ __identity.msg | default('no response') }}"
        quiet: true
      tags: always

    - name: Save the last copy of the cluster's keys
      quorum.kube.internal.cluster_identity:
        save_keys: true
      when: inventory_hostname in __run.last_keys
      any_errors_fatal: true
      tags: kubeadm

    # The Node objects of a managed cluster disappear with it.
    - name: Reset the nodes of an unmanaged cluster
      when: kube_bootstrap | default('kubeadm') == 'none' and __kubeconfig is exists
      run_once: true
      tags: node_labels
      vars:
        __default_kubeconfig: "{{ inventory_dir }}/.kube/{{ __cluster_name }}.conf"
        __kubeconfig: "{{ kube_admin_kubeconfig | default(__default_kubeconfig, true) }}"
        __declared: "{{ hostvars | quorum.kube.declared_nodes(groups, ansible_play_hosts_all) }}"
      block:
        - name: Remove the managed labels, annotations and taints
          ansible.builtin.include_role:
            name: quorum.kube.node_labels
            tasks_from: uninstall
            apply:
              tags: node_labels
          vars:
            node_labels_nodes: "{{ __declared }}"
            node_labels_kubeconfig: "{{ __kubeconfig }}"
          when: __declared | length > 0
      rescue:
        - name: Warn about labels that remain
          ansible.builtin.debug:
            msg: "Cannot remove the node labels: {{ ansible_failed_result.msg }}"

    - name: Remove the backup that an incomplete restore has staged
      quorum.kube.internal.remove_files:
        files: [/var/lib/quorum.kube/restore]
      tags: [etcd, kubeadm]

    - name: Stop the backups to the repository
      ansible.builtin.include_role:
        name: quorum.kube.backup_repository
        tasks_from: uninstall
      tags: backup_repository

    - name: Remove the service for the metrics
      ansible.builtin.include_role:
        name: quorum.kube.host_metrics
        tasks_from: uninstall
      tags: host_metrics

    - name: Reset the node
      ansible.builtin.include_role:
        name: quorum.kube.kubeadm
        tasks_from: uninstall
        apply:
          tags: kubeadm
      vars:
        kubeadm_source: "{{ __source }}"
      tags: kubeadm

    - name: Remove containerd
      ansible.builtin.include_role:
        name: quorum.kube.container_runtime
        tasks_from: uninstall
        apply:
          tags: container_runtime
      vars:
        container_runtime_source: "{{ __source }}"
        container_runtime_remove_images: "{{ kube_reset_images | default(false) | bool }}"
      tags: container_runtime

    - name: Remove the hairpin workaround
      ansible.builtin.include_role:
        name: quorum.kube.external_lb
        tasks_from: uninstall
        apply:
          tags: external_lb
      tags: external_lb

    - name: Remove keepalived
      ansible.builtin.include_role:
        name: quorum.kube.keepalived
        tasks_from: uninstall
        apply:
          tags: keepalived
      tags: keepalived

    - name: Remove haproxy
      ansible.builtin.include_role:
        name: quorum.kube.haproxy
        tasks_from: uninstall
        apply:
          tags: haproxy
      tags: haproxy

    - name: Remove etcd, and move its data aside
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: uninstall
        apply:
          tags: etcd
      vars:
        etcd_source: "{{ __source }}"
        etcd_cluster_name: "{{ __cluster_name }}"
        # Unless this is empty, the cluster's ID stays on the controller, whatever the host claims to be.
        etcd_remove: "{{ [] if __reset_hosts is not defined and __is_member else [inventory_hostname] }}"
        __is_member: "{{ inventory_hostname in groups | quorum.kube.cluster_hosts(['etcd']) }}"
      tags: etcd

    - name: Remove the managed rules from ufw and firewalld
      quorum.kube.internal.firewall:
      tags: firewall

    - name: Remove the offline bundle
      ansible.builtin.include_role:
        name: quorum.kube.offline_bundle
        tasks_from: uninstall
        apply:
          tags: offline_bundle
      tags: offline_bundle

    - name: Remove the SSH trust
      ansible.builtin.include_role:
        name: quorum.kube.ssh_trust
        tasks_from: uninstall
        apply:
          tags: ssh_trust
      tags: ssh_trust

    - name: Remove the hosts entries
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall
        apply:
          tags: hosts
      tags: hosts

    # After a reset of some parts, the host still belongs to the cluster.
    - name: Remove the mounts of the data directory
      quorum.kube.internal.data_dir:
        state: absent
      when: __run.has_all_parts

    - name: Remove the record of the cluster, unused downloads, and the exemptions from needrestart
      quorum.kube.internal.remove_files:
        files:
          - /etc/needrestart/conf.d/quorum-kube.conf
          - /var/lib/quorum.kube/cluster.json
          - /var/lib/quorum.kube/had-settings
          - /var/lib/quorum.kube/regressions
          - /var/lib/quorum.kube/was-adopted
          - /var/cache/quorum.kube
        directories: [/var/lib/quorum.kube]
      when: __run.has_all_parts

    - name: Stop a removal if a host has failed or is lost
      ansible.builtin.import_tasks: ../tasks/next_batch.yml
      when: __reset_hosts is defined
