---
# A client on master-1 writes every 50 ms through all `addresses`, until written.yml stops it and checks its report.
- name: Copy the writer
  ansible.builtin.copy:
    src: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/etcd/writer.py"
    dest: /tmp/writer.py
    mode: "0644"
  when: inventory_hostname == 'master-1'

- name: Write every 50 ms  # noqa: command-instead-of-module
  ansible.builtin.shell:
    cmd: |
      systemctl stop writer
      rm -rf /tmp/writer
      exec systemd-run --quiet --collect --unit writer python3 /tmp/writer.py /tmp/writer {{ addresses | join(' ') }}
  changed_when: true
  when: inventory_hostname == 'master-1'
