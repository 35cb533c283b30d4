---
# Preflight changes nothing, so there is no idempotence step. verify.yml injects the faults.
scenario:
  test_sequence:
    - destroy
    - create
    - check
    - converge
    - verify runs.yml
    - verify
    - verify unmanaged.yml
    - destroy
