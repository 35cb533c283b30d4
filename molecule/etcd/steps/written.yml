---
- name: Stop the writer and read its report
  ansible.builtin.shell:
    cmd: sleep 1; touch /tmp/writer/stop; for i in $(seq 100); do test -e /tmp/writer/report.json && break; sleep 0.2; done; cat /tmp/writer/report.json
  register: written
  changed_when: false
  when: inventory_hostname == 'master-1'

- name: Verify the report
  ansible.builtin.assert:
    that:
      - report.lost == []
      - report.acknowledged > 50
      - report.longest_gap_ms <= limit_ms | default(1500)
    fail_msg: "{{ written.stdout }}"
    success_msg: "{{ written.stdout }}"
  when: inventory_hostname == 'master-1'
  vars:
    report: "{{ written.stdout | from_json }}"
