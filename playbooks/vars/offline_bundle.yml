---
# The variables that the playbooks set for the role offline_bundle.
offline_bundle_dir: "{{ [__topology.source_dir, kube_source_platform | default('')] | select | join('/') }}"
offline_bundle_remote: "{{ __topology.source_remote }}"
offline_bundle_versions: >-
  {{ __bundle_versions | default([__topology.version])
     if __topology.bootstrap == 'kubeadm' and inventory_hostname in __topology.control_plane + __topology.nodes
     else [] }}
# kubeadm lists no etcd image for an external etcd.
offline_bundle_cluster_configuration: >-
  {{ ({'etcd': {'external': {'endpoints': __topology.etcd_endpoints}}} if __topology.etcd_endpoints else {})
     | combine(kubeadm_cluster_configuration | default({}), recursive=true) }}
# The pod network needs nftables.
offline_bundle_required:
  images: "{{ container_runtime_requirements.images + __addon_downloads.images | default([]) }}"
  manifests: "{{ __addon_downloads.manifests | default({}) }}"
  metrics_server: "{{ __topology.metrics_server }}"
  packages: >-
    {{ container_runtime_requirements.packages + ['nftables']
       + [haproxy_package | default('haproxy'), keepalived_package | default('keepalived')] }}
