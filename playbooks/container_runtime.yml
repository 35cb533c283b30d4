---
# A host that fails does not stop the others.
- name: Set up the container runtime
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Set up containerd
      ansible.builtin.include_role:
        name: quorum.kube.container_runtime
        apply:
          tags: container_runtime
      vars:
        container_runtime_source: "{{ __topology.source }}"
        container_runtime_source_dir: "{{ __topology.source_dir }}"
        container_runtime_source_remote: "{{ __topology.source_remote }}"
        container_runtime_ipv6: "{{ ':' in __topology.pod_subnet }}"
      when: __topology.bootstrap == 'kubeadm'
      tags: always
