---
# A scenario of CI: the upgrade and the restore of the scenario operate, on the smallest cluster that keeps serving.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/two_hosts/steps/inventory.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/operate/steps/values.yml
  playbooks:
    create: create.yml
    prepare: ../operate/prepare.yml
    converge: ../operate/converge.yml
    side_effect: ../operate/upgrade.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect ../operate/upgrade.yml
    - side_effect ../operate/restore.yml
    - destroy
