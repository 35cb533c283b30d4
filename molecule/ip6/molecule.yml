---
# Runs site with IPv6 for the hosts, the API servers and the VIP.
ansible:
  env:
    QUORUM_LAB_IPV6: "yes"
  playbooks:
    prepare: ../site/prepare.yml
    converge: ../site/converge.yml
    cleanup: ../site/cleanup.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify ../site/verify.yml
    - verify
    - cleanup
    - destroy
