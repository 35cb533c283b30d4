---
# Takes members out of etcd: -e kube_etcd_remove=master-3, by name, peer URL or identity, dead or alive. A host of that name is stopped
# afterwards and its data moved aside. Refused when the cluster would lose its quorum.
- name: Take the members out of the cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) | difference(kube_etcd_remove | default('', true) | split(',')) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_remove]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Remove them
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: remove
      vars:
        etcd_remove: "{{ kube_etcd_remove | default('', true) | split(',') | select }}"

- name: Stop the hosts that are members no more
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane', 'kube_node']) | intersect(kube_etcd_remove | default('', true) | split(',')) }}"
  gather_facts: false
  become: true
  ignore_unreachable: true
  tags: [always, etcd_remove]
  tasks:
    - name: Stop the member and keep its data
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: decommission
