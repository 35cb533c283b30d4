---
- name: Run site with {{ case.name }}
  ansible.builtin.include_tasks: ../../site/steps/run.yml
  vars:
    arguments:
      - -vvv
      - --limit={{ case.hosts | default('node-2') }}
      - --extra-vars=@{{ playbook_dir }}/../cluster/variables.json
      - --extra-vars={{ case.variables | to_json }}
      - quorum.kube.site

- name: Verify that it stops with one error and shows no password
  ansible.builtin.assert:
    that:
      - ran.rc != 0
      - ran.stdout is search(case.message)
      - "'Set up /etc/hosts' not in ran.stdout"
      - (ran.stdout ~ ran.stderr) is not search(wrong_password ~ '|' ~ proxy | urlsplit('password'))
    fail_msg: "{{ ran.stdout[-6000:] }}"
    quiet: true
