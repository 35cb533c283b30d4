---
# The variables that the playbooks set for the role backup_repository. The topology omits those with credentials.
backup_repository_url: "{{ kube_backup_repository | default('') if inventory_hostname in __topology.control_plane else '' }}"
# A worker node gets neither the password nor the login of the cluster's repository.
backup_repository_password: "{{ kube_backup_repository_password | default('') if backup_repository_url else '' }}"
backup_repository_env: "{{ kube_backup_repository_env | default({}) if backup_repository_url else {} }}"
backup_repository_volumes: >-
  {{ {'data_dir': __topology.by_name[inventory_hostname].data_dir, 'exclude': __topology.volume_backup_exclude}
     if inventory_hostname in __topology.volume_senders else {} }}
backup_repository_volume_repository: >-
  {{ hostvars | quorum.kube.internal.volume_repository(__topology, inventory_hostname)
     if inventory_hostname in __topology.volume_senders else {} }}
backup_repository_keep: "{{ __topology.backup_keep }}"
backup_repository_append_only: "{{ __topology.backup_append_only }}"
backup_repository_cluster:
  cluster_name: "{{ __topology.cluster_name }}"
  bootstrap: "{{ __topology.bootstrap }}"
  pod_subnet: "{{ __topology.pod_subnet }}"
  mode: "{{ __topology.mode }}"
  name: "{{ __topology.name }}"
  address: "{{ __topology.address }}"
  port: "{{ __topology.port }}"
