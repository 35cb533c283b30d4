---
# Only nodes need images. upgrade sets __bundle_versions to those of its path.
- name: Set up the offline bundle
  ansible.builtin.include_role:
    name: quorum.kube.offline_bundle
    apply:
      tags: [container_runtime, offline_bundle]
  when:
    - __topology.source == 'local'
    - >-
      __bundle_versions is defined
      or not (offline_bundle_archives is defined or __preflight_probe.roles.offline_bundle.absent | default(false))
  tags: [container_runtime, offline_bundle]
