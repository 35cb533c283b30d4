---
- name: Set up SSH trust
  module_defaults:
    group/quorum.kube.ssh_trust:
      cluster: "{{ ssh_trust_cluster_name }}"
      hostname: "{{ ssh_trust_hostname }}"
      hosts: "{{ ssh_trust_hosts }}"
      mesh: "{{ ssh_trust_mesh }}"
      pairs: "{{ ssh_trust_pairs }}"
      authorized_from_addresses: "{{ ssh_trust_authorized_from_addresses }}"
      user: "{{ ssh_trust_user }}"
      login_user: "{{ ansible_user | default(omit) }}"
      key_file: "{{ ssh_trust_key_file }}"
  tags: ssh_trust
  block:
    - name: Generate the SSH key pair
      quorum.kube.internal.ssh_trust_key:
        type: "{{ ssh_trust_key_type }}"
        bits: "{{ ssh_trust_key_bits }}"
      register: ssh_trust_key_state

    - name: Run the key rotation
      ansible.builtin.include_tasks:
        file: rotate.yml
        apply:
          tags: ssh_trust
      when: ssh_trust_rotate | bool

    - name: Install the public keys
      ansible.builtin.import_tasks: authorize.yml

    - name: Verify the SSH logins
      ansible.builtin.import_tasks: verify.yml
      when: ssh_trust_verify | bool and not ansible_check_mode
