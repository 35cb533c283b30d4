---
# Only nodes need images. upgrade sets __bundle_versions to those of its path.
- name: Set up the offline bundle
  ansible.builtin.include_role:
    name: quorum.kube.offline_bundle
    apply:
      tags: [container_runtime, offline_bundle]
  vars:
    offline_bundle_dir: "{{ __topology.source_dir }}"
    offline_bundle_remote: "{{ __topology.source_remote }}"
    offline_bundle_versions: >-
      {{ __bundle_versions | default([__topology.version])
         if __topology.bootstrap == 'kubeadm' and inventory_hostname in __topology.control_plane + __topology.nodes
         else [] }}
  when:
    - __topology.source == 'local'
    - >-
      __bundle_versions is defined
      or not (offline_bundle_archives is defined or __preflight_probe.roles.offline_bundle.absent | default(false))
  tags: [container_runtime, offline_bundle]
