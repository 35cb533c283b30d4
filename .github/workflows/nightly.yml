---
# Everything in `make test-all` and `make test-matrix`: one job for each scenario, one for the other checks, and one for the matrix.
name: Nightly
"on":
  schedule:
    - cron: 17 3 * * *
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
env:
  QUORUM_KUBE_CACHE: /var/tmp/quorum.kube
jobs:
  scenario:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        scenario:
          - adopt
          - chaos
          - cloud
          - cluster
          - drift
          - dual_stack
          - edits
          - etcd
          - etcd_restore
          - etcd_upgrade
          - external_lb
          - failover
          - haproxy
          - hosts
          - ip6
          - keepalived
          - node_labels
          - one_vm
          - operate
          - platform
          - preflight
          - site
          - smoke
          - ssh_trust
          - systems
          - two_hosts
    env:
      SCENARIO: ${{ matrix.scenario }}
      # One repeatable round of the scenario chaos.
      QUORUM_KILLS: 1
      QUORUM_SEED: 1370
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09  # v5.1.0
        with:
          persist-credentials: false
      - name: Run the scenario as root, which the lab needs
        run: sudo --preserve-env=CI,QUORUM_KUBE_CACHE,QUORUM_KILLS,QUORUM_SEED make scenario "NAME=$SCENARIO"
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - {target: test-all, steps: kubernetes docs playbooks sanity ansible-lint reports integration unit lint package offline}
          - {target: test-matrix, steps: ""}
    env:
      TARGET: ${{ matrix.target }}
      STEPS: ${{ matrix.steps }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09  # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1  # v6.3.0
        with:
          python-version: |
            3.9
            3.11
            3.13
      - name: Run the checks as root, which some of them need
        run: sudo --preserve-env=CI,QUORUM_KUBE_CACHE env "PATH=$PATH" make "$TARGET" "STEPS=$STEPS"
