---
# Labels, annotations and taints of the nodes (kube_node_labels, kube_node_annotations, kube_node_taints, kube_control_plane_schedulable).
# One task on the controller asks the API for all nodes at once; no host is contacted, so one that is down stops nobody.
- name: Give the nodes what the inventory declares
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  any_errors_fatal: false
  vars:
    __declared: "{{ hostvars | quorum.kube.declared_nodes(groups, ansible_play_hosts_all) }}"
    __any: "{{ __declared | selectattr('labels') | list + __declared | selectattr('annotations') | list + __declared | selectattr('taints') | list != [] }}"
    # Where nothing is declared, nodes that were read in this run and bear no record of ours need not be asked for again.
    __record: node-labels.quorum.kube/
    __concerned: "{{ __any or __record in kubeadm_listed.stdout | default(__record) }}"
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Refuse to leave out what the inventory declares
      ansible.builtin.assert:
        that: >-
          __topology.kubeconfig is exists or ansible_check_mode or not __any
        fail_msg: >-
          kube_admin_kubeconfig: {{ __topology.kubeconfig }} does not exist (expected an administrator's kubeconfig on the controller, since labels or taints
          are declared; run with --skip-tags node_labels where there is no cluster yet)
        quiet: true
      run_once: true
      tags: [node_labels, node_labels_apply]

    - name: Label the nodes
      ansible.builtin.include_role:
        name: quorum.kube.node_labels
        apply:
          tags: node_labels
      vars:
        node_labels_nodes: "{{ __declared }}"
        node_labels_kubeconfig: "{{ __topology.kubeconfig }}"
      run_once: true
      when: __topology.kubeconfig is exists and __concerned
      tags: [node_labels, node_labels_apply]
