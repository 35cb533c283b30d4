---
# A scenario of CI: from blank hosts to a cluster that survives a failover. It is the main path of the scenario cluster.
# It runs on the newest ansible-core, without the lab's patches (see .ci/scenarios and prepare.yml).
# Its hosts are hardened like a cloud image: see `lab harden`.
ansible:
  env:
    QUORUM_LAB_USER: deploy
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/cluster/variables.json
  playbooks:
    converge: ../cluster/converge.yml
    verify: ../cluster/verify.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify
    - side_effect
    - destroy
