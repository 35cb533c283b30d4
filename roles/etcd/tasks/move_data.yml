---
# A mount point cannot be renamed, so its content moves into a hidden directory on the same disk.
- name: Move the data and the WAL aside
  ansible.builtin.shell:
    cmd: |
      set -e
      suffix={{ __etcd_suffix }}-$(date -u +%Y%m%dT%H%M%SZ)
      for dir in {{ __etcd_data_dirs | map('quote') | join(' ') }}; do
        if [ -z "$(ls --ignore=lost+found "$dir" 2>/dev/null)" ]; then continue; fi
        if mountpoint -q "$dir"; then
          mkdir -m 700 "$dir/.$suffix"
          find "$dir" -mindepth 1 -maxdepth 1 ! -name '.*' ! -name lost+found -exec mv -t "$dir/.$suffix" {} +
        else
          mv -T "$dir" "$dir.$suffix"
        fi
        echo "$dir"
      done
  register: __etcd_result
  changed_when: __etcd_result.stdout | length > 0
