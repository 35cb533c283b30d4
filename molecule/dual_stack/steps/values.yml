---
# Adds to ../../operate/steps/values.yml. Its file operate_settings is the inventory of the current cluster.
dual_steps: "{{ operate_root }}/molecule/dual_stack/steps"
dual_inventory: "{{ lookup('ansible.builtin.file', operate_settings) | from_json }}"
dual_network: env PYTHONPATH={{ operate_root }}/molecule/lab {{ ansible_playbook_python }} {{ dual_steps }}/network.py {{ operate_settings }}
# A run that sets `sources` gets these options instead.
dual_sources:
  - --inventory={{ operate_root }}/molecule/lab/inventory
  - --inventory={{ operate_settings }}
  - --extra-vars=@{{ operate_root }}/molecule/operate/steps/values.yml
operate_command: "{{ ['env', 'ANSIBLE_LOG_PATH=' ~ operate_dir ~ '/playbooks.log', 'ansible-playbook'] + sources | default(dual_sources) }}"
