---
# `step` is the title of the printed seconds. `expected_transfers`, if set, is how often the leadership must have moved.
- name: Stop the writer and read its report
  ansible.builtin.shell:
    cmd: |
      touch /tmp/writer/stop; for i in $(seq 600); do test -e /tmp/writer/report.json && break; sleep 0.2; done
      cat /tmp/writer/report.json || ! journalctl --unit=writer --lines=5
  register: written
  changed_when: false
  when: inventory_hostname == 'master-1'

# A host that is down has no journal to read.
- name: Get the leadership transfers from the journals
  ansible.builtin.command:
    cmd: >-
      {{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab exec {{ item }} -- journalctl --quiet --output=cat
      --unit=etcd --since=@{{ (written.stdout | from_json).started | round(3) }} --grep='received MsgTimeoutNow .* starts an election'
  loop: "{{ groups.all }}"
  delegate_to: localhost
  become: false
  register: journals
  changed_when: false
  failed_when: false
  when: inventory_hostname == 'master-1'

- name: Verify that no write is lost, and that each election was planned
  ansible.builtin.assert:
    that:
      - report.lost == []
      - report.elections == transfers
      - transfers == expected_transfers | default(transfers)
    fail_msg: "{{ transfers }} leadership transfers: {{ written.stdout }}"
    success_msg: "[write downtime during {{ step }}: {{ report.longest_gap_ms / 1000 }} s] {{ written.stdout }}"
  when: inventory_hostname == 'master-1'
  vars:
    report: "{{ written.stdout | from_json }}"
    transfers: "{{ journals.results | map(attribute='stdout_lines') | flatten | length }}"
