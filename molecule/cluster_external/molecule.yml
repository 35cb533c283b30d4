---
# Creates a cluster behind a provider's load balancer that cannot hairpin, with packages, a stacked etcd,
# and a pod network from manifests.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/public-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/cluster/variables.json
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/variables.json
  playbooks:
    verify: ../cluster/verify.yml
scenario:
  # The scenario cluster verifies that a second run changes nothing.
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - verify endpoint.yml
    - cleanup
    - destroy
