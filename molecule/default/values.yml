---
# The extra variables of all scenarios. Their state is in lab_dir and on the hosts, so each step can run by itself.
lab_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
lab_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
lab_command: "{{ lab_root }}/molecule/lab/lab"
load_command: "{{ ansible_playbook_python }} {{ lab_root }}/molecule/default/steps/load.py {{ lab_dir }}/load"
# A scenario adds to it with `more_arguments`. A task selects other inventories with `sources`.
playbook_command: >-
  {{ ['ansible-playbook', '--extra-vars=@' ~ lab_root ~ '/molecule/default/values.yml']
     + sources | default(ansible_inventory_sources) | map('regex_replace', '^', '--inventory=') + more_arguments | default([]) }}

kube_admin_kubeconfig: "{{ lab_dir }}/controller/admin.conf"
kubeadm_super_admin_kubeconfig: "{{ lab_dir }}/controller/super-admin.conf"
etcd_ca_dir: "{{ lab_dir }}/controller/etcd-ca"
etcd_backup_copy_dir: "{{ lab_dir }}/controller/etcd-backup"
kube_backup_dir: "{{ lab_dir }}/controller/backup"
