---
# examples/public-cloud as on a public cloud: hardened hosts in two subnets, a load balancer that cannot hairpin,
# and a proxy as the only way to a mirror that is still filling its cache.
ansible:
  env:
    QUORUM_LAB_CLOUD: "yes"
    QUORUM_LAB_USER: deploy
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/public-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
  playbooks:
    verify: ../default/workloads.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - verify checksum.yml
    - converge
    - verify
    - verify network.yml
    - verify endpoint.yml
    - verify reset.yml
    - destroy
