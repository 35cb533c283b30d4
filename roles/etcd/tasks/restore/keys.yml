---
- name: Check that the API server can decrypt the snapshot
  when: __etcd_secret_samples | length > 0 and not etcd_restore_unreadable_secrets | bool
  block:
    - name: Test the encryption keys
      quorum.kube.internal.encryption_keys_info:
        secret_samples: "{{ __etcd_secret_samples }}"
      register: __etcd_keys
      no_log: "{{ etcd_secure_logging }}"

    - name: Fail if a key does not fit the snapshot
      ansible.builtin.assert:
        that: __etcd_keys.problems | length == 0
        fail_msg: "{{ __etcd_keys.problems | join('\n') }}"
        quiet: true
