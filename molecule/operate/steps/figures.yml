---
# Prints and verifies what the clients have seen since load.yml, under the title `step`.
# Slow responses count as downtime, so a busy machine needs a higher QUORUM_GAP_LIMIT (seconds).
# An API that rejects requests for more than 1 s, which is 10 requests, fails on any machine.
- name: Get the figures of the load
  ansible.builtin.command:
    cmd: "{{ operate_load }} report"
  changed_when: false
  register: load_report

- name: "Verify the figures: {{ step }}"
  ansible.builtin.assert:
    that:
      - figures.lost_writes == 0
      - figures.etcd.succeeded > 0 and figures.web.succeeded > 0
      - figures.api.downtime <= (lookup('env', 'QUORUM_GAP_LIMIT') or 1) | float
      - figures.api.failed_in_a_row <= 10
      - figures.web.failed == 0
    fail_msg: "{{ step }}: {{ load_report.stdout }}"
    success_msg: >-
      figures of {{ step }}: {{ figures.seconds }} s; {{ figures.lost_writes }} of {{ figures.acknowledged_writes }}
      acknowledged writes lost; longest API downtime {{ figures.api.downtime }} s;
      {{ figures.web.failed }} of {{ figures.web.failed + figures.web.succeeded }} web requests failed
  vars:
    figures: "{{ load_report.stdout | from_json }}"
