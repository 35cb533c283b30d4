---
- name: Have the user etcd
  ansible.builtin.user:
    name: etcd
    system: true
    shell: /usr/sbin/nologin
    home: "{{ etcd_data_dir }}"
    create_home: false

- name: Give the member its certificates
  quorum.kube.etcd_certificates:
    ca_certificate: "{{ __etcd_ca_certificate }}"
    ca_key_content: "{{ __etcd_ca_key_text }}"
    ca_passphrase: "{{ etcd_ca_passphrase }}"
    ca_path: "{{ __etcd_pki_dir }}/ca.crt"
    valid_days: "{{ etcd_cert_valid_days }}"
    renew_days: "{{ etcd_cert_renew_before_days }}"
    files: "{{ __etcd_own | quorum.kube.etcd_member_certificates(etcd_cert_sans, __etcd_pki_dir) }}"
  # One member after the other, also where all are due at once; nothing restarts, etcd reads them anew with each connection.
  throttle: 1
