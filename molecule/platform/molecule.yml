---
# examples/platform: from blank hosts to an application with a volume and an address of its own.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/platform/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/platform/steps/inventory.yml
  playbooks:
    side_effect: application.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - side_effect application.yml
    - side_effect users.yml
    - side_effect monitoring.yml
    - side_effect disaster.yml
    - destroy
