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
    env:
      QUORUM_KUBE_CACHE: /var/tmp/quorum.kube
      DISTRO: ${{ matrix.distro }}
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with:
          python-version: "3.14"
      - name: Run the scenario as root, which the lab needs
        run: >-
          sudo --preserve-env=QUORUM_KUBE_CACHE env "PATH=$PATH"
          make scenario "NAME=$SCENARIO" "DISTRO=$DISTRO"
