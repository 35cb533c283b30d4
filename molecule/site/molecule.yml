---
# Runs site on the private cloud example, then with --limit, --check, an invalid inventory and a host that is down.
ansible:
  playbooks:
    side_effect: limits.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - check
    - converge
    - idempotence
    - verify
    - side_effect limits.yml
    - side_effect invalid_inventory.yml
    - side_effect host_down.yml
    - side_effect host_recovered.yml
    - verify
    - cleanup
    - destroy
