---
# One cluster on mixed hosts, which the controller reaches only through a bastion. prepare.yml describes the hosts.
ansible:
  env:
    QUORUM_LAB_USER: deploy
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/systems/steps/inventory.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
  playbooks:
    create: create.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - verify reboot.yml
    - verify reset.yml
    - destroy
