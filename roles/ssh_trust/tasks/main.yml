---
- name: Let the hosts log in to each other
  module_defaults:
    group/quorum.kube.ssh_trust:
      cluster: "{{ ssh_trust_cluster_name }}"
      own: "{{ ssh_trust_hostname }}"
      hosts: "{{ ssh_trust_hosts }}"
      mesh: "{{ ssh_trust_mesh }}"
      pairs: "{{ ssh_trust_pairs }}"
      user: "{{ ssh_trust_user }}"
      key_file: "{{ ssh_trust_key_file }}"
  tags: ssh_trust
  block:
    - name: Make the key of the host
      quorum.kube.ssh_trust_key:
        type: "{{ ssh_trust_key_type }}"
        bits: "{{ ssh_trust_key_bits }}"
      register: __ssh_trust_key

    - name: Rotate the keys
      ansible.builtin.include_tasks:
        file: rotate.yml
        apply:
          tags: ssh_trust
      when: ssh_trust_rotate | bool

    - name: Authorize the keys
      ansible.builtin.import_tasks: authorize.yml

    - name: Try the logins
      ansible.builtin.import_tasks: verify.yml
      when: ssh_trust_verify | bool and not ansible_check_mode

    - name: Name the hosts that this run leaves out
      ansible.builtin.debug:
        msg:
          - "{{ ssh_trust_excluded_hosts | join(', ') }} were not looked at, because the run is limited to other hosts."
          - "Their keys stay authorized where they are. Have them let new hosts in, and forget those that are gone, with: {{ ssh_trust_update_command }}"
      run_once: true
      when: ssh_trust_excluded_hosts | length > 0
