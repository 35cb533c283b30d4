---
# The scenario's inventory adds the group etcd and the source of the binaries to the example.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
  playbooks:
    side_effect: change.yml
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
    - side_effect rebuild.yml
    - side_effect change.yml
    - side_effect rotate.yml
    - cleanup
    - destroy
