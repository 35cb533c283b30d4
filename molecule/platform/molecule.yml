---
# examples/platform: from blank hosts to an application with a volume and HTTPS, and a restore from S3.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/platform/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/platform/steps/inventory.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
  playbooks:
    side_effect: application.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect application.yml
    - side_effect users.yml
    - side_effect crictl.yml
    - side_effect monitoring.yml
    - side_effect own_files.yml
    - side_effect disaster.yml
    - destroy
