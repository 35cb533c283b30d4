---
# The tag vVERSION creates a draft release with the tarball and the wheel.
name: Release
"on":
  push:
    tags: ["v*.*.*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/nightly.yml
  release:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag matches galaxy.yml
        run: |
          grep -Fx "version: ${GITHUB_REF_NAME#v}" galaxy.yml
      - run: make dist
      - name: Create the draft
        run: gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --notes-file CHANGELOG.md
        env:
          GH_TOKEN: ${{ github.token }}
