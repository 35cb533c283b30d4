---
- name: Download the images and packages
  quorum.kube.internal.bundle_download:
    directory: "{{ offline_bundle_dir }}"
    version: "{{ item }}"
    cluster_configuration: "{{ offline_bundle_cluster_configuration }}"
    images: "{{ offline_bundle_required.images + offline_bundle_extra_images }}"
    manifests: "{{ offline_bundle_required.manifests | default({}) }}"
    metrics_server: "{{ offline_bundle_required.metrics_server | default(false) }}"
    packages: >-
      {{ offline_bundle_required.packages + offline_bundle_extra_packages
         if offline_bundle_with_packages | bool else [] }}
  loop: "{{ offline_bundle_versions }}"
