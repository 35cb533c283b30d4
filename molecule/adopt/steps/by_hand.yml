---
# Creates a cluster with the `options` of by_hand.sh on blank hosts, and deletes what the controller has of an earlier one.
- name: Delete the inventory, and the load with its writes
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ adopt_inventory }}", "{{ operate_dir }}/load"]

- name: Create the cluster
  ansible.builtin.command:
    cmd: "{{ adopt_steps }}/by_hand.sh {{ options }}"
  changed_when: true

- name: Save the credentials of the load, and a vault password
  ansible.builtin.command:
    argv: "{{ adopt_shell + [script] }}"
    chdir: "{{ operate_dir }}"
  vars:
    script: |
      umask 077
      mkdir -p etcd-ca
      for file in ca.crt ca.key; do on master-1 cat /etc/kubernetes/pki/etcd/$file >etcd-ca/$file; done
      on master-1 cat /etc/kubernetes/admin.conf >admin.conf
      echo 'a password of the lab' >vault-password
  changed_when: true
