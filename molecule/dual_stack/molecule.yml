---
# Clusters with IPv4 and IPv6. There is no converge, so that a step with a cluster of its own runs alone: STEPS=adopt.
ansible:
  env:
    QUORUM_LAB_IPV6: dual
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/operate/steps/values.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/dual_stack/steps/values.yml
  playbooks:
    create: create.yml
    prepare: ../operate/prepare.yml
    side_effect: ipv4_first.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect ipv4_first.yml
    - side_effect protections.yml
    - side_effect problems.yml
    - side_effect reboot.yml
    - side_effect add_node.yml
    - side_effect upgrade.yml
    - side_effect restore.yml
    - side_effect ipv6_first.yml
    - side_effect ipv6_tunnel.yml
    - side_effect addon.yml
    - side_effect adopt.yml
    - destroy
