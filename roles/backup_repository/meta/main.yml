---
galaxy_info:
  author: The quorum.kube authors
  description: Send scheduled backups to a restic repository
  license: GPL-3.0-or-later
  min_ansible_version: "2.20"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
