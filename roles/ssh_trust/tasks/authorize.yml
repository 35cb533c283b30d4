---
# What a host of this run said of itself is for all of them. One that is down or left out has said nothing and keeps its lines.
- name: Share the public keys
  ansible.builtin.set_fact:
    __ssh_trust_identities: >-
      {{ ssh_trust_hosts | map(attribute='name') | map('extract', hostvars) | selectattr('__ssh_trust_key', 'defined')
      | map(attribute='__ssh_trust_key') | selectattr('identity', 'defined') | map(attribute='identity') }}
  run_once: true

- name: Revoke the keys of hosts that are gone
  quorum.kube.ssh_trust_revoked_keys:
    state: "{{ 'present' if ssh_trust_revocation | bool else 'absent' }}"
    identities: "{{ __ssh_trust_identities }}"
    keys: "{{ ssh_trust_revoked_keys }}"
    path: "{{ ssh_trust_revoked_keys_path }}"

- name: Write the authorized keys, the known hosts and the client's settings
  quorum.kube.ssh_trust_peers:
    identities: "{{ __ssh_trust_identities }}"
    authorized_options: "{{ ssh_trust_authorized_options }}"
    authorized_from_addresses: "{{ ssh_trust_authorized_from_addresses }}"
