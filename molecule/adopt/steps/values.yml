---
# The variables operate_*, and the last two, are for the tasks in ../../operate/steps.
operate_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
operate_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
operate_lab: "{{ operate_root }}/molecule/lab/lab"
operate_load: "{{ ansible_playbook_python }} {{ operate_root }}/molecule/operate/load.py {{ operate_dir }}/load"
operate_command: >-
  {{ ['ansible-playbook', '--vault-password-file=' ~ operate_dir ~ '/vault-password']
     + [adopt_inventory, operate_root ~ '/molecule/adopt/inventory'] | select('exists') | map('regex_replace', '^', '--inventory=') }}

adopt_inventory: "{{ operate_dir }}/discovered"
adopt_steps: "{{ operate_root }}/molecule/adopt/steps"
# Runs a script with the functions of lib.sh.
adopt_shell: [bash, -euo, pipefail, -c, '. "$0"; eval "$1"', "{{ adopt_steps }}/lib.sh"]
adopt_old_version: 1.33.4
adopt_new_version: 1.34.3
adopt_hosts: master-1 master-2 master-3 node-1
adopt_subnet: "{{ hostvars['master-1'].ansible_host | regex_replace('[.][0-9]+$', '') }}"
adopt_frontend: "{{ adopt_subnet }}.101:8000"

kube_admin_kubeconfig: "{{ operate_dir }}/admin.conf"
etcd_ca_dir: "{{ operate_dir }}/etcd-ca"
