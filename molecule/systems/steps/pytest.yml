---
# Runs the tests of one file. They get the addresses and the arguments of ansible-playbook in QUORUM_CLUSTER.
- name: Run the tests
  hosts: localhost
  gather_facts: false
  vars:
    cluster:
      vip: "{{ hostvars['master-1'].kube_ha_address }}"
      addresses: "{{ (hostvars | quorum.kube.topology(groups)).hosts | items2dict('name', 'address') }}"
      playbook_command: "{{ playbook_command }}"
  tasks:
    - name: Run {{ tests }}
      ansible.builtin.command:
        cmd: "{{ ansible_playbook_python }} -m pytest -c /dev/null -p no:cacheprovider -qx --tb=short --durations=0 {{ tests }}"
        chdir: "{{ playbook_dir }}"
      environment:
        PYTEST_DISABLE_PLUGIN_AUTOLOAD: "1"
        QUORUM_CLUSTER: "{{ cluster | to_json }}"
      changed_when: true
