---
# The first run sets up one host at a time (E26), and later runs all at once.
- name: Converge
  ansible.builtin.import_playbook: quorum.kube.etcd
  vars:
    kube_etcd_serial: "{{ '100%' if (lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') ~ '/etcd-ca/cluster-id') is exists else 1 }}"
