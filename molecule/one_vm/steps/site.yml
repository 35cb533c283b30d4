---
# Runs site, or else `arguments`, in the copy of the example, and registers `ran`. With `unchanged`, the run must change nothing.
- name: Run site
  ansible.builtin.command:
    cmd: ansible-playbook {{ arguments | default('site.yml') }}
    chdir: "{{ one_vm_project }}"
  environment:
    ANSIBLE_CONFIG: "{{ one_vm_project }}/ansible.cfg"
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
    ANSIBLE_LOG_PATH: "{{ one_vm_project }}/site.log"  # to follow a long run
  register: ran
  changed_when: ran.stdout is search('changed=[1-9]')
  failed_when: ran.rc != 0 or ran.stdout is not search(one_vm_healthy) or (unchanged | default(false) and ran is changed)

- name: Show the output
  ansible.builtin.debug:
    var: ran.stdout_lines
