---
- name: Take the trust away
  module_defaults:
    group/quorum.kube.ssh_trust:
      cluster: "{{ ssh_trust_cluster_name }}"
      own: "{{ ssh_trust_hostname }}"
      hosts: "{{ ssh_trust_hosts }}"
      user: "{{ ssh_trust_user }}"
      key_file: "{{ ssh_trust_key_file }}"
      state: absent
  tags: [ssh_trust, ssh_trust_uninstall]
  block:
    - name: Have sshd forget the revoked keys
      quorum.kube.ssh_trust_revoked_keys:
        path: "{{ ssh_trust_revoked_keys_path }}"

    - name: Remove the authorized keys, the known hosts and the client's settings
      quorum.kube.ssh_trust_peers:

    - name: Remove the key of the host
      quorum.kube.ssh_trust_key:
