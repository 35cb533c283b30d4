---
# Sends a request with the curl options in `request` to `address`, until the response is `note`. curl verifies the certificate.
- name: Verify the note from outside the cluster
  ansible.builtin.command:  # noqa: command-instead-of-module (uri cannot choose the address of a name)
    cmd: >-
      curl --silent --show-error --fail --max-time 5 --noproxy * --cacert {{ lab_dir }}/notes.crt
      --resolve notes.example.com:443:{{ address }} {{ request }} https://notes.example.com/cgi-bin/note
  register: response
  changed_when: false
  until: response.rc == 0 and response.stdout == note
  retries: 60
  delay: 2
