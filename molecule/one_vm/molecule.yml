---
# Follows docs/guides/one-vm.md in a copy of examples/one-vm. Only that copy has an inventory with the cluster's groups.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/steps/values.yml
  playbooks:
    create: create.yml
    prepare: ../default/programs.yml
    side_effect: grow.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect worker.yml
    - side_effect grow.yml
    - destroy
