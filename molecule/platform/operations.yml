---
# The variables of users.yml, monitoring.yml and disaster.yml. The controller has the first address of the lab's subnet.
operations_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
operations_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
operations_lab: "{{ operations_root }}/molecule/lab/lab"
operations_storage: "{{ lookup('env', 'QUORUM_LAB_SUBNET') | regex_replace('0/24$', '1') }}"

kube_expose_metrics: true
kube_metrics_token: the-token-of-the-lab-0123456789
kube_backup_repository: rest:http://{{ operations_storage }}:18000/
kube_backup_repository_password: a password of the lab

# disaster.yml deletes this directory.
kube_admin_kubeconfig: "{{ operations_dir }}/controller/admin.conf"
kubeadm_super_admin_kubeconfig: "{{ operations_dir }}/controller/super-admin.conf"
etcd_ca_dir: "{{ operations_dir }}/controller/etcd-ca"
etcd_backup_copy_dir: "{{ operations_dir }}/controller/etcd-backup"
kube_backup_dir: "{{ operations_dir }}/controller/backup"
