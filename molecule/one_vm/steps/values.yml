---
lab_hosts: master-1,node-1,node-2
one_vm_project: "{{ lab_dir }}/one-vm"
one_vm_kubectl: "{{ lab_command }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf"
one_vm_prefix: "fd00:{{ lookup('env', 'QUORUM_LAB_SUBNET').split('.')[:3] | join(':') }}::"
one_vm_network: env PYTHONPATH={{ lab_root }}/molecule/lab {{ ansible_playbook_python }} {{ lab_root }}/molecule/one_vm/steps/network.py
one_vm_why: "{{ ansible_playbook_python }} -m ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli why ingress/web"
one_vm_environment:
  KUBECONFIG: "{{ one_vm_project }}/inventory/.kube/kubernetes.conf"
  PATH: "{{ lookup('pipe', lab_root ~ '/tests/assets/fetch kubectl') }}:{{ lookup('env', 'PATH') }}"
  PYTHONPATH: "{{ lookup('env', 'ANSIBLE_COLLECTIONS_PATH') }}:{{ lookup('env', 'PYTHONPATH') }}"
playbook_command:
  - env
  - ANSIBLE_CONFIG={{ one_vm_project }}/ansible.cfg
  - ansible-playbook
  - --inventory={{ one_vm_project }}/inventory
  - --inventory={{ lab_root }}/molecule/lab/inventory
  - --inventory={{ lab_root }}/molecule/one_vm/steps/inventory.yml
