---
# Gives clusters/`cluster`.yml blank hosts, and makes it the current inventory. A repeated step keeps its hosts.
- name: Replace the previous cluster
  when: (operate_dir ~ '/selected-' ~ cluster) is not exists
  block:
    - name: Start blank hosts
      ansible.builtin.command:
        cmd: "{{ dual_steps }}/blank_hosts.sh master-1 node-1"
      changed_when: true

    - name: Delete the credentials of the previous cluster
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ kube_admin_kubeconfig }}", "{{ kubeadm_super_admin_kubeconfig }}", "{{ etcd_ca_dir }}", "{{ kube_backup_dir }}"]

- name: Write the inventory, the version and a vault password
  ansible.builtin.copy:
    content: "{{ item.content }}"
    dest: "{{ item.dest }}"
    mode: "0600"
  loop:
    - {dest: "{{ operate_settings }}", content: "{{ lookup('ansible.builtin.file', 'clusters/' ~ cluster ~ '.yml') | from_yaml | to_json }}"}
    - {dest: "{{ operate_dir }}/kube_version", content: "{{ version }}"}
    - {dest: "{{ operate_dir }}/vault-password", content: a password of the lab}
    - {dest: "{{ operate_dir }}/selected-{{ cluster }}", content: ""}
  loop_control:
    label: "{{ item.dest | basename }}"
