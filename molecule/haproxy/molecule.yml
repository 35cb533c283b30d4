---
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - check
    - converge
    - idempotence
    - verify ../default/unchanged.yml
    - verify
    - verify separate_host.yml
    - cleanup
    - destroy
