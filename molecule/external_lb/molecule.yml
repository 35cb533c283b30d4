---
# The public cloud: a load balancer on .200 that cannot hairpin.
# Tests each method, then the mode keepalived.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/public-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
  playbooks:
    side_effect: local_address.yml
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
    - side_effect local_address.yml
    - side_effect redirect.yml
    - side_effect hosts_name.yml
    - cleanup
    - destroy
