---
# Begins a measurement, which figures.yml ends. Include both in plays on localhost.
- name: Start the load, and wait for a response to each client
  ansible.builtin.command:
    cmd: >-
      {{ load_command }} start --kubeconfig {{ kube_admin_kubeconfig }} --etcd-ca {{ etcd_ca_dir }}
      --members {{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') | join(' ') }}
      --nodes {{ groups.all | map('extract', hostvars, 'ansible_host') | join(' ') }}
      --frontend={{ frontend | default('') }}
  changed_when: true
