---
# Side effects: rotation, a removed host, revocation, another user, a host that is down.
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
    - side_effect
    - verify
    - side_effect remove.yml
    - verify
    - side_effect others.yml
    - verify
    - cleanup
    - destroy
