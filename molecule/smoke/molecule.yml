---
# The scenario of `make test`: from blank hosts to a cluster that survives a failover. It is the main path of the scenario cluster.
ansible:
  executor:
    args:
      ansible_playbook:
        - --diff
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/examples/private-cloud/inventory
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/cluster/variables.json
  playbooks:
    prepare: ../default/programs.yml
    converge: ../cluster/converge.yml
    verify: ../cluster/verify.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - side_effect
    - destroy
