---
# Runs the guide's curl for `page` at each of `addresses`, and trusts only the file `ca`. The response must be `text`.
- name: Verify the web site over HTTPS
  ansible.builtin.command:
    cmd: >-
      timeout 150 curl --retry 10 --retry-delay 3 --retry-all-errors --fail --cacert {{ ca }}
      --resolve web.example.com:443:{{ item }} https://web.example.com/{{ page }}
    chdir: "{{ one_vm_project }}"
  environment:
    no_proxy: web.example.com
  loop: "{{ addresses }}"
  register: response
  changed_when: false
  failed_when: response.rc != 0 or response.stdout != text
