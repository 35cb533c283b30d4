---
# An inventory that still lists a host whose address now belongs to node-2.
kube_node:
  hosts:
    node-9:
      ansible_host: "{{ hostvars['node-2'].ansible_host }}"
      ansible_user: "{{ hostvars['node-2'].ansible_user }}"
      ansible_ssh_private_key_file: "{{ hostvars['node-2'].ansible_ssh_private_key_file }}"
      ansible_ssh_common_args: "{{ hostvars['node-2'].ansible_ssh_common_args }}"
