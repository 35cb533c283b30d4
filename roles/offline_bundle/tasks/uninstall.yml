---
- name: Remove the copy of the bundle and its apt source
  quorum.kube.bundle_source:
    state: absent
  tags: offline_bundle
