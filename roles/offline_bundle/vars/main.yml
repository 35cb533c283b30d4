---
__offline_bundle_host_dir: /var/lib/quorum.kube/bundle
__offline_bundle_index: "{{ offline_bundle_dir }}/bundle.json"
__offline_bundle_options:
  directory: "{{ offline_bundle_dir if offline_bundle_remote | bool else none }}"
  index: >-
    {{ lookup('ansible.builtin.file', __offline_bundle_index) | from_json
       if not offline_bundle_remote | bool and __offline_bundle_index is file else none }}
  versions: "{{ offline_bundle_versions }}"
