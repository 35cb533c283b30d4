---
# The check needs an unused data directory, and reads only the WAL and the Raft snapshots.
# Only etcdutl 3.5 has it. If an interrupted run has replaced that binary, the check has already passed.
- name: Fail if the v2 store has content
  ansible.builtin.shell:
    cmd: |
      set -e
      version=$({{ __etcd_bin_dir | quote }}/etcdutl version)
      case "$version" in *"version: 3.5."*) ;; *) exit 0 ;; esac
      copy=$(mktemp -d {{ etcd_backup_dir | quote }}/v2store.XXXXXX)
      trap 'rm -rf "$copy"' EXIT
      mkdir "$copy/member" "$copy/member/snap"
      cp -a {{ etcd_data_dir | quote }}/member/snap/*.snap "$copy/member/snap/" 2>/dev/null || true
      cp -a {{ (__etcd_wal_dir or etcd_data_dir ~ '/member/wal') | quote }} "$copy/member/wal"
      if ! {{ __etcd_bin_dir | quote }}/etcdutl check v2store --data-dir "$copy"; then
        echo "(expected an empty v2 store; the upgrade guide of etcd 3.6 explains how to clear it)" >&2
        exit 1
      fi
  changed_when: false
