---
name: Test
"on":
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: 17 3 * * 1
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      QUORUM_KUBE_CACHE: /var/tmp/quorum.kube
      TARGET: ${{ github.event_name == 'pull_request' && 'test' || 'test-all' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: |
            3.9
            3.11
            3.13
      - name: Install dnf for its unit tests
        run: sudo apt-get update && sudo apt-get install --yes createrepo-c dnf dnf-plugins-core rpm
      - name: Run the tests as root, which the lab needs
        run: sudo --preserve-env=QUORUM_KUBE_CACHE env "PATH=$PATH" make "$TARGET"
