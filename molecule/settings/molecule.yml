---
# Changes the settings of a running cluster under the load of the scenario operate, and upgrades it in between.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/operate/steps/values.yml
  playbooks:
    prepare: ../operate/prepare.yml
    converge: ../operate/converge.yml
    side_effect: add.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect add.yml
    - side_effect reject.yml
    - side_effect upgrade.yml
    - side_effect remove.yml
    - destroy
