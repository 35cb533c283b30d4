---
- name: Make the authority
  run_once: true
  delegate_to: localhost
  become: false
  block:
    - name: Make the authority's folder
      ansible.builtin.file:
        path: "{{ etcd_ca_dir }}"
        state: directory
        mode: "0700"

    - name: Make the folder of its key
      ansible.builtin.file:
        path: "{{ etcd_ca_key_dir }}"
        state: directory
        mode: "0700"
      delegate_to: "{{ etcd_ca_host }}"
      become: "{{ etcd_ca_host != 'localhost' }}"

    - name: Look for a key that a killed run has left
      ansible.builtin.slurp:
        src: "{{ __etcd_made_key }}"
      register: __etcd_left_key
      failed_when: __etcd_left_key is failed and __etcd_left_key.msg is not match('(?i)file not found')
      delegate_to: "{{ etcd_ca_host }}"
      become: "{{ etcd_ca_host != 'localhost' }}"
      no_log: "{{ etcd_secure_logging }}"

    - name: Make the authority's key
      community.crypto.openssl_privatekey_pipe:
        content: "{{ __etcd_left_key.content | b64decode if __etcd_left_key.content is defined else omit }}"
        type: ECC
        curve: secp256r1
        passphrase: "{{ etcd_ca_passphrase | default(omit, true) }}"
        regenerate: never
        return_current_key: true
      register: __etcd_new_key
      when: not ansible_check_mode
      no_log: "{{ etcd_secure_logging }}"

    - name: Put it where it is kept
      ansible.builtin.copy:
        content: "{{ __etcd_new_key.privatekey }}"
        dest: "{{ __etcd_made_key }}"
        mode: "0600"
      when: not ansible_check_mode
      diff: false
      delegate_to: "{{ etcd_ca_host }}"
      become: "{{ etcd_ca_host != 'localhost' }}"
      no_log: "{{ etcd_secure_logging }}"

    - name: Ask for the authority's certificate
      community.crypto.openssl_csr_pipe:
        privatekey_content: "{{ __etcd_new_key.privatekey }}"
        privatekey_passphrase: "{{ etcd_ca_passphrase | default(omit, true) }}"
        common_name: "etcd of {{ etcd_cluster_name }}"
        basic_constraints: ["CA:TRUE", "pathlen:0"]
        basic_constraints_critical: true
        key_usage: [keyCertSign, cRLSign]
        key_usage_critical: true
        use_common_name_for_san: false
        create_subject_key_identifier: true
      register: __etcd_ca_request
      changed_when: false
      when: not ansible_check_mode
      no_log: "{{ etcd_secure_logging }}"

    - name: Sign it with its own key
      community.crypto.x509_certificate:
        path: "{{ etcd_ca_dir }}/{{ __etcd_made }}.crt"
        csr_content: "{{ __etcd_ca_request.csr }}"
        privatekey_content: "{{ __etcd_new_key.privatekey }}"
        privatekey_passphrase: "{{ etcd_ca_passphrase | default(omit, true) }}"
        provider: selfsigned
        selfsigned_not_before: -1h
        selfsigned_not_after: "+{{ etcd_ca_valid_days }}d"
        mode: "0644"
      when: not ansible_check_mode
      no_log: "{{ etcd_secure_logging }}"

- name: Know the key of the authority that signs
  ansible.builtin.import_tasks: ca_key.yml
