---
# Follows the first two guides in a copy of examples/one-vm, with both IP families and IPv6 first. The VM grows to four hosts.
# Only that copy has an inventory with the groups of the cluster. node-2 is no part of it, but a router and an ACME server.
ansible:
  env:
    QUORUM_LAB_IPV6: dual
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/default/values.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/one_vm/steps/values.yml
  playbooks:
    side_effect: grow.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect application.yml
    - side_effect certificate.yml
    - side_effect worker.yml
    - verify network.yml
    - side_effect grow.yml
    - destroy
