---
galaxy_info:
  author: The quorum.kube authors
  description: Collect and use the images and packages of hosts without internet access
  license: GPL-3.0-or-later
  min_ansible_version: "2.20"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
