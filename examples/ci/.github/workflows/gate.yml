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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {fetch-depth: 2, persist-credentials: false}
      - uses: YOUR_ORGANIZATION/quorum.kube@YOUR_COMMIT
        with:
          args: >-
            --recursive --filename manifests --namespace shop
            --fetch --allowed-hosts charts.example.com
          fail-on-warnings: true
          policy: policy.yml
