---
# Creates a cluster as on a public cloud: hardened hosts in two subnets, a load balancer that cannot hairpin, and a proxy
# as the only way to a mirror that is still filling its cache. After a reset, it creates another one from packages.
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
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/cluster/variables.json
  playbooks:
    verify: ../cluster/verify.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - verify bad_input.yml
    - converge
    - idempotence
    - verify
    - verify hosts.yml
    - verify network.yml
    - verify endpoint.yml
    - verify ../cluster/cleanup.yml
    - verify packages.yml
    - destroy
