---
# Adopts a cluster that shell commands have created, upgrades it, and lets go of it.
# The inventory of these playbooks only has the addresses; the collection's playbooks get the one that discover writes.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/adopt/steps/values.yml
  playbooks:
    side_effect: upgrade.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect rescue.yml
    - converge
    - side_effect upgrade.yml
    - side_effect unmanage.yml
    - destroy
