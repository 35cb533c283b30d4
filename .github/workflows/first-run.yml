---
# What a new user does. It is the only test that installs on Ubuntu itself, from the official servers and images.
name: First run
"on":
  schedule:
    - cron: 37 3 * * *
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  one-vm:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/first-run --destroy-this-machine built-in
      - name: Show the logs of the node
        if: failure()
        run: sudo journalctl --no-pager --lines=200 --unit=containerd --unit=kubelet --unit=etcd --unit='quorum-kube-*'
  # A release skips these. With continue-on-error, it would still wait for a runner that is only a preview.
  variants:
    if: github.ref_type != 'tag'
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-26.04, network: built-in}
          - {runner: ubuntu-24.04, network: calico}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/first-run --destroy-this-machine "$NETWORK"
        env:
          NETWORK: ${{ matrix.network }}
      - name: Show the logs of the node
        if: failure()
        run: sudo journalctl --no-pager --lines=200 --unit=containerd --unit=kubelet --unit=etcd --unit='quorum-kube-*'
  demo:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - name: Run the demo as root, which the lab needs
        run: sudo --preserve-env=CI make demo
