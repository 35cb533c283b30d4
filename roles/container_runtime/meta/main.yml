---
galaxy_info:
  author: The quorum.kube authors
  description: Install and configure containerd and the CNI plugins
  license: GPL-3.0-or-later
  min_ansible_version: "2.20"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
