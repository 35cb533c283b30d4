---
# A cluster behind a provider's load balancer that sends a control plane node's own connections back to it, from the first `kubeadm init` on: from packages,
# on kubeadm's own etcd, and with a network that manifests bring.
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
  # That a second run changes nothing is shown by the scenario cluster.
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - verify endpoint.yml
    - cleanup
    - destroy
