---
- name: Install restic
  quorum.kube.internal.packages:
    names: [restic]
    record: "{{ __backup_repository_record }}"
