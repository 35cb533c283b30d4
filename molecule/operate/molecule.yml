---
# Takes one cluster through its life, under load. CI runs its upgrade and its restore in the scenario two_hosts.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/operate/steps/values.yml
  playbooks:
    side_effect: upgrade.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect safeguards.yml
    - side_effect add_settings.yml
    - side_effect reject_settings.yml
    - side_effect upgrade.yml
    - side_effect kept_settings.yml
    - side_effect remove_settings.yml
    - side_effect certificates.yml
    - side_effect nodes.yml
    - side_effect restore.yml
    - destroy
