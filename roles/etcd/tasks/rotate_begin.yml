---
# The files on the controller are the state of a rotation: next.crt is there while one is under way, next.key until the next authority signs.
- name: Make the next authority
  ansible.builtin.include_tasks: ca.yml
  vars:
    __etcd_made: next
  when: __etcd_next_certificate is not exists

- name: Trust both authorities
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.file', __etcd_ca_certificate) }}\n{{ lookup('ansible.builtin.file', __etcd_next_certificate) }}\n"
    dest: "{{ __etcd_ca_certificate }}"
    mode: "0644"
  when:
    - not ansible_check_mode
    - lookup('ansible.builtin.file', __etcd_next_certificate) not in lookup('ansible.builtin.file', __etcd_ca_certificate)
  run_once: true
  delegate_to: localhost
  become: false
