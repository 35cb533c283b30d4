---
- name: Remove the timers for the repositories
  quorum.kube.internal.backup_repository:
    record: "{{ __backup_repository_record }}"
  register: __backup_repository_removal
  tags: [backup_repository]

- name: Remove restic if the role has installed it
  when: __backup_repository_removal.has_packages | default(false)
  tags: [backup_repository]
  block:
    - name: Remove the packages
      quorum.kube.internal.packages:
        record: "{{ __backup_repository_record }}"
        state: absent

    - name: Remove the record of the packages
      quorum.kube.internal.remove_files:
        files: ["{{ __backup_repository_record }}"]
