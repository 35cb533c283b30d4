---
- name: Refuse an authority's key that is kept where it must not be
  ansible.builtin.assert:
    that: __etcd_ca_host_problems | length == 0
    fail_msg: "{{ __etcd_ca_host_problems | join('\n') }}"
    quiet: true
  tags: [etcd, etcd_certificates]

- name: Know the key of the authority that signs
  ansible.builtin.import_tasks: ca_key.yml

- name: Give the API server its certificate for etcd
  quorum.kube.etcd_certificates:
    ca_certificate: "{{ __etcd_ca_certificate }}"
    ca_key_content: "{{ __etcd_ca_key_text }}"
    ca_passphrase: "{{ etcd_ca_passphrase }}"
    ca_path: "{{ etcd_client_dir }}/ca.crt"
    valid_days: "{{ etcd_cert_valid_days }}"
    renew_days: "{{ etcd_cert_renew_before_days }}"
    files:
      - certificate: "{{ etcd_client_dir }}/client.crt"
        key: "{{ etcd_client_dir }}/client.key"
        common_name: kube-apiserver-etcd-client
        usages: [client]
  tags: [etcd, etcd_certificates]
