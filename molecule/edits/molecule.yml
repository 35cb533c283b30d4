---
# Each edit of the inventory is refused, rolled back, or in effect. None breaks the cluster.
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
    - converge
    - side_effect
    - destroy
