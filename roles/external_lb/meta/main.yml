---
galaxy_info:
  author: The quorum.kube authors
  description: Access to the Kubernetes API through an external load balancer that cannot hairpin
  license: GPL-3.0-or-later
  min_ansible_version: "2.20"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
