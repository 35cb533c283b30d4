---
# `transfers` is how often the leadership may have moved since write.yml. `step` is the title of the printed seconds.
- name: Stop the writer and read its report
  ansible.builtin.shell:
    cmd: |
      touch /tmp/writer/stop; for i in $(seq 600); do test -e /tmp/writer/report.json && break; sleep 0.2; done
      cat /tmp/writer/report.json || ! journalctl --unit=writer --lines=5
  register: written
  changed_when: false
  when: inventory_hostname == 'master-1'

- name: Verify the report
  ansible.builtin.assert:
    that:
      - report.lost == []
      - report.elections <= transfers
    fail_msg: "{{ written.stdout }}"
    success_msg: "[write downtime during {{ step }}: {{ report.longest_gap_ms / 1000 }} s] {{ written.stdout }}"
  when: inventory_hostname == 'master-1'
  vars:
    report: "{{ written.stdout | from_json }}"
