---
# A host that is down or excluded has no identity, and keeps its lines on the other hosts.
- name: Get the public keys of all hosts
  ansible.builtin.set_fact:
    ssh_trust_identities: "{{ dict(__ssh_trust_names | zip(__ssh_trust_results)) | quorum.kube.internal.ssh_identities }}"
  vars:
    __ssh_trust_names: "{{ ssh_trust_hosts | map(attribute='name') }}"
    __ssh_trust_results: >-
      {{ __ssh_trust_names | map('extract', hostvars) | map(attribute='ssh_trust_key_state', default={}) }}
  run_once: true

- name: Update the revoked keys
  quorum.kube.internal.ssh_trust_revoked_keys:
    state: "{{ 'present' if ssh_trust_revocation | bool else 'absent' }}"
    identities: "{{ __ssh_trust_identities }}"
    keys: "{{ ssh_trust_revoked_keys }}"
    path: "{{ ssh_trust_revoked_keys_path }}"
  when: ssh_trust_revocation | bool or ssh_trust_key_state.revokes

- name: Configure authorized keys, known hosts and the SSH client
  quorum.kube.internal.ssh_trust_peers:
    identities: "{{ __ssh_trust_identities }}"
    authorized_options: "{{ ssh_trust_authorized_options }}"
