---
# The tag vVERSION tests the commit, and publishes the files of `make dist` on Galaxy, PyPI and GitHub.
# RELEASING.md has the setup. Each upload is a job of its own, so that a failed one can be repeated alone.
name: Release
"on":
  push:
    tags: ["v*.*.*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - name: Check that galaxy.yml and the changelog have the version of the tag
        run: |
          grep -Fx "version: ${GITHUB_REF_NAME#v}" galaxy.yml
          grep -Fx "  ${GITHUB_REF_NAME#v}:" changelogs/changelog.yaml
      - run: make dist
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9  # v7.0.2
        with:
          name: release
          path: |
            dist
            CHANGELOG.md
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9  # v7.0.2
        with:
          name: pypi
          path: dist/quorum_kube-*
  test:
    needs: [build]
    uses: ./.github/workflows/nightly.yml
  first-run:
    needs: [build]
    uses: ./.github/workflows/first-run.yml
  # The jobs that publish run no code of the repository.
  galaxy:
    needs: [test, first-run]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: release
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with:
          name: release
      - name: Upload the collection with the runner's own Ansible
        run: ansible-galaxy collection publish dist/quorum-kube-*.tar.gz --token "$GALAXY_API_KEY"
        env:
          GALAXY_API_KEY: ${{ secrets.GALAXY_API_KEY }}
  pypi:
    needs: [test, first-run]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with:
          name: pypi
          path: dist
      - uses: pypa/gh-action-pypi-publish@7245906fb61fa33a13554f9d5fb856fe61758086  # v1.14.3
  github:
    needs: [galaxy, pypi]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with:
          name: release
      - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8  # v4.2.2
        with:
          subject-path: dist/*
      - name: Create the release
        run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes-file CHANGELOG.md
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
