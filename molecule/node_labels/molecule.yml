---
# Real API servers, and nodes without kubelets: declared keys, unmanaged keys, and a worker that has not joined.
# The first check runs before there is any cluster.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
scenario:
  test_sequence:
    - destroy
    - create
    - check
    - prepare
    - check
    - converge
    - idempotence
    - verify ../default/unchanged.yml
    - verify
    - cleanup
    - destroy
