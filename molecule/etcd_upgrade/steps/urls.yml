---
# The binaries come from an archive that the lab builds, so the pinned checksum does not match.
kube_source: urls
etcd_release_directory: v3.6.14
etcd_archive_url: "http://{{ hostvars['node-2'].ansible_host }}:8080/{{ etcd_release_directory }}/etcd-v3.6.14-linux-amd64.tar.gz"
etcd_archive_checksum: "sha256:{{ etcd_archive_url | dirname }}/SHA256SUMS"
