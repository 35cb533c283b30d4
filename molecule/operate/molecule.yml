---
# Takes examples/private-cloud through its life, under load.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/operate/steps/values.yml
  playbooks:
    verify: ../default/workloads.yml
    side_effect: add_node.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect add_node.yml
    - side_effect interrupt.yml
    - side_effect upgrade.yml
    - verify
    - side_effect why.yml
    - side_effect certificates.yml
    - side_effect nodes.yml
    - verify unchanged.yml
    - destroy
