---
# Each scenario, the checks that a pull request leaves out, and the pins.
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
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      scenarios: ${{ steps.list.outputs.scenarios }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: |
          names=$(jq --null-input --compact-output '[$ARGS.positional[] | split("/")[1]]' --args molecule/*/molecule.yml)
          echo "scenarios=$names" >>"$GITHUB_OUTPUT"
  scenario:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        scenario: ${{ fromJSON(needs.list.outputs.scenarios) }}
    env:
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      # Elsewhere, an upgrade ends at a version that needs no build.
      - name: Let the upgrade of smoke end at the default version
        if: matrix.scenario == 'smoke'
        run: sed -n 's/^kube_version. "\(.*\)"$/QUORUM_KUBE_VERSION=\1/p' examples/one-vm/inventory/group_vars/all.yml | grep . >>"$GITHUB_ENV"
      - name: Run the scenario as root, which the lab needs
        run: sudo --preserve-env=CI,QUORUM_KUBE_CACHE,QUORUM_KUBE_VERSION make scenario "NAME=$SCENARIO"
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        target: [test-all, test-matrix]
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with:
          python-version: |
            3.9
            3.12
            3.14
            3.15
      - name: Run the checks as root, which some of them need
        run: sudo --preserve-env=CI,QUORUM_KUBE_CACHE env "PATH=$PATH" make "$TARGET"
  pins:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - name: Fail if a pin differs from upstream
        run: make pins
      - name: Show the rows to commit
        run: git diff
