---
# A folder on which a disk is mounted cannot be moved: what it holds goes into a hidden folder of the same disk.
- name: Move the member's data and its log aside
  ansible.builtin.shell:
    cmd: |
      set -e
      stamp=$(date -u +%Y%m%dT%H%M%SZ)
      for folder in {{ [etcd_data_dir, etcd_wal_dir] | select | map('quote') | join(' ') }}; do
        if [ -z "$(ls --ignore=lost+found "$folder" 2>/dev/null)" ]; then continue; fi
        if mountpoint -q "$folder"; then
          aside="$folder/.{{ __etcd_aside }}-$stamp"
          mkdir -m 700 "$aside"
          find "$folder" -mindepth 1 -maxdepth 1 ! -name '.*' ! -name lost+found -exec mv -t "$aside" {} +
        else
          mv -T "$folder" "$folder.{{ __etcd_aside }}-$stamp"
        fi
        echo "$folder"
      done
  register: __etcd_moved
  changed_when: __etcd_moved.stdout | length > 0
