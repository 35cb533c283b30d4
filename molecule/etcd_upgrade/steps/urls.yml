---
# The binaries come from an archive that the lab builds, so the pinned checksum does not match.
kube_source: urls
etcd_release_directory: whole
kube_mirror_allow_http: true
kube_mirrors:
  github.com: "http://{{ lookup('file', lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') ~ '/mirror') }}:8080/{{ etcd_release_directory }}"
etcd_archive_checksum: sha256:https://github.com/etcd-io/etcd/releases/download/v3.6.14/SHA256SUMS
