---
name: Gate
"on":
  pull_request:
  push: {branches: [main]}
permissions:
  actions: read
  contents: read
  security-events: write
jobs:
  gate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: quorum-kube/quorum.kube@v1.0.0
        with:
          args: --recursive --filename manifests --namespace shop
