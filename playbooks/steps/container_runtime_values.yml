---
# The role variables that the playbooks derive from the topology for the role container_runtime.
container_runtime_source: "{{ __topology.source }}"
container_runtime_source_dir: "{{ __topology.source_dir }}"
container_runtime_source_remote: "{{ __topology.source_remote }}"
container_runtime_ipv6: "{{ ':' in __topology.pod_subnet }}"
container_runtime_bundle_archives: "{{ offline_bundle_archives | default([]) }}"
