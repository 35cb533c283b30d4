---
galaxy_info:
  author: The quorum.kube authors
  description: Set up an etcd cluster with its own CA, and change it one member at a time
  license: GPL-3.0-or-later
  min_ansible_version: "2.20"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
