---
# Prints and verifies what the clients have seen since load.yml, under the title `step`.
# A step that kills a host can set max_api_downtime (seconds) and max_web_failures.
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
      - figures.api.downtime <= max_api_downtime | default(lookup('env', 'QUORUM_GAP_LIMIT') or 1) | float
      - figures.web.failed <= max_web_failures | default(0) | int
    fail_msg: "{{ step }}: {{ load_report.stdout }}"
    success_msg: >-
      figures of {{ step }}: {{ figures.seconds }} s; {{ figures.lost_writes }} of {{ figures.acknowledged_writes }}
      acknowledged writes lost; longest API downtime {{ figures.api.downtime }} s;
      {{ figures.web.failed }} of {{ figures.web.failed + figures.web.succeeded }} web requests failed
  vars:
    figures: "{{ load_report.stdout | from_json }}"
