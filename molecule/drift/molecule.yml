---
# site skips the roles that have no work. It must still find and repair every kind of damage.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/cluster/variables.json
  playbooks:
    prepare: ../default/programs.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect
    - destroy
