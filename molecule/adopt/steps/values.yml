---
# The playbooks get no variable of the scenario.
playbook_command: >-
  {{ ['ansible-playbook', '--vault-password-file=' ~ lab_dir ~ '/vault-password']
     + [adopt_inventory, lab_root ~ '/molecule/adopt/inventory'] | select('exists') | map('regex_replace', '^', '--inventory=') }}

adopt_inventory: "{{ lab_dir }}/discovered"
adopt_steps: "{{ lab_root }}/molecule/adopt/steps"
# Runs a script with the functions of lib.sh.
adopt_shell: [bash, -euo, pipefail, -c, '. "$0"; eval "$1"', "{{ adopt_steps }}/lib.sh"]
# The old version is too old for the roles, so site can run only after the upgrade.
adopt_old_version: 1.32.3
adopt_worker_version: 1.32.2
adopt_new_version: 1.33.4
adopt_hosts: master-1 master-2 master-3 node-1
adopt_subnet: "{{ hostvars['master-1'].ansible_host | regex_replace('[.][0-9]+$', '') }}"
adopt_frontend: "{{ adopt_subnet }}.101:8000"

# For the load.
kube_admin_kubeconfig: "{{ lab_dir }}/admin.conf"
etcd_ca_dir: "{{ lab_dir }}/etcd-ca"
