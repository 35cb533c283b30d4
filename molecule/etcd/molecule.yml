---
# Three members and a spare host, without a kubelet. node-2 has the CA key.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/etcd/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
  playbooks:
    side_effect: change.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect upgrade.yml
    - side_effect rebuild.yml
    - side_effect change.yml
    - side_effect rotate.yml
    - side_effect scale.yml
    - side_effect restore.yml
    - cleanup
    - destroy
