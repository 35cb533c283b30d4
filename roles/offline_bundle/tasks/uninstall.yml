---
- name: Remove the copy of the bundle and its apt source
  quorum.kube.internal.bundle_source:
    state: absent
  tags: offline_bundle
