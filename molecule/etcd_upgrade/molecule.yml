---
# Upgrades and downgrades three members, then adds two from a download server, and removes them again.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/etcd_restore/steps/values.yml
        - --extra-vars=etcd_version=3.5.33
        - --extra-vars=etcd_quota_bytes=33554432
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - verify scale.yml
    - destroy
