---
# What a client sees while hosts die. The scenarios haproxy and keepalived test idempotence.
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
