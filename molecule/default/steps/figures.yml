---
# Verifies what the clients have seen since load.yml, and prints its seconds under the title `step`.
# `restarts` is how often each API server must have restarted, in the order of the inventory.
- name: Get the figures of the load
  ansible.builtin.command:
    cmd: "{{ load_command }} report"
  changed_when: false
  register: load_report

- name: "Verify the figures: {{ step }}"
  ansible.builtin.assert:
    that:
      - figures.lost_writes == 0
      - figures.etcd.succeeded > 0 and figures.api.succeeded > 0 and figures.web.succeeded > 0
      - figures.api.failed == 0
      - figures.web.failed == 0
      - figures.frontend.failed | default(0) == 0
      - figures.overlaps == []
      - figures.restarts == restarts
    fail_msg: "{{ step }}: {{ load_report.stdout }}"
    success_msg: >-
      {{ figures.acknowledged_writes }} writes, {{ figures.api.succeeded }} API requests and
      {{ figures.web.succeeded }} web requests succeeded.
      [duration of {{ step }}: {{ figures.seconds }} s]
      [API downtime during {{ step }}: {{ figures.api.downtime }} s]
      [web downtime during {{ step }}: {{ figures.web.downtime }} s]
  vars:
    figures: "{{ load_report.stdout | from_json }}"
