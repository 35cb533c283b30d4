---
# All state of the scenario is in operate_dir and on the hosts, so each step can run by itself.
operate_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
operate_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
operate_lab: "{{ operate_root }}/molecule/lab/lab"
operate_load: "{{ ansible_playbook_python }} {{ operate_root }}/molecule/operate/load.py {{ operate_dir }}/load"
# An inventory with the settings that the steps *_settings.yml have made.
operate_settings: "{{ operate_dir }}/settings.json"
operate_command: >-
  {{ ['ansible-playbook', '--extra-vars=@' ~ operate_root ~ '/molecule/operate/steps/values.yml']
     + (ansible_inventory_sources | list + [operate_settings] | select('exists') | list)
     | map('regex_replace', '^', '--inventory=') }}
# VERSION of make selects the new version. The old one is the tested version of the minor version before it.
operate_new_version: "{{ (lookup('env', 'QUORUM_KUBE_VERSION') or '1.34.3').removeprefix('v') }}"
operate_old_version: >-
  {{ lookup('ansible.builtin.pipe',
            [ansible_playbook_python, operate_root ~ '/tests/assets/quorum_assets/minors.py', operate_new_version]
            | map('quote') | join(' ')) }}

# prepare.yml and upgrade.yml write this file.
kube_version: "{{ lookup('ansible.builtin.file', operate_dir ~ '/kube_version') }}"
kube_admin_kubeconfig: "{{ operate_dir }}/admin.conf"
kubeadm_super_admin_kubeconfig: "{{ operate_dir }}/super-admin.conf"
etcd_ca_dir: "{{ operate_dir }}/etcd-ca"
etcd_backup_copy_dir: "{{ operate_dir }}/etcd-backup"
kube_backup_dir: "{{ operate_dir }}/backup"
