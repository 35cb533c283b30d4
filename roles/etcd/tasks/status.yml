---
- name: Get the state of the cluster
  quorum.kube.internal.etcd_cluster_info:
    members: "{{ etcd_members }}"
  register: etcd_cluster

- name: Get the member's certificates
  ansible.builtin.slurp:
    src: /etc/etcd/pki/{{ item }}.crt
  loop: [server, peer, health, backup, ca]
  register: __etcd_result

- name: Get the days until the first certificate expires
  ansible.builtin.set_fact:
    etcd_certificate_days: >-
      {{ (__etcd_result.results | map(attribute='content') | map('b64decode')
      | map('community.crypto.x509_certificate_info') | map(attribute='not_after') | min
      | to_datetime('%Y%m%d%H%M%SZ') - now(utc=true).replace(tzinfo=none)).days }}
