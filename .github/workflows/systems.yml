---
# The scenarios prepare their hosts with apt, so this has no system of the Red Hat family.
name: Other systems
"on":
  schedule:
    - cron: 47 3 * * 3
  workflow_dispatch:
permissions:
  contents: read
jobs:
  scenario:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        distro: [trixie, ubuntu22, ubuntu24, ubuntu26]
        scenario: [smoke, default]
        include:
          # The first ansible-core that supports Python 3.14 on hosts.
          - {distro: ubuntu26, core: "2.20"}
    env:
      QUORUM_KUBE_CACHE: /var/tmp/quorum.kube
      QUORUM_KUBE_CORE: ${{ matrix.core }}
      DISTRO: ${{ matrix.distro }}
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09  # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1  # v6.3.0
        with:
          python-version: |
            3.11
            3.14
      - name: Run the scenario as root, which the lab needs
        run: >-
          sudo --preserve-env=QUORUM_KUBE_CACHE,QUORUM_KUBE_CORE env "PATH=$PATH"
          make scenario "NAME=$SCENARIO" "DISTRO=$DISTRO"
