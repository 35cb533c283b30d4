---
- name: Start the REST server of rclone on the lab's network
  ansible.builtin.command:
    argv:
      - "{{ playbook_dir }}/steps/daemon.sh"
      - "{{ operations_dir }}/storage"
      - rclone
      - serve
      - restic
      - --addr={{ operations_storage }}:18000
      - --cache-objects=false
      - "{{ operations_dir }}/repository"
  changed_when: true

- name: Wait for the storage
  ansible.builtin.wait_for:
    host: "{{ operations_storage }}"
    port: 18000
    timeout: 120
