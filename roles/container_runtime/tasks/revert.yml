---
- name: End containers that are left, and what holds them
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - |
        ctr={{ __container_runtime_bin_dir }}/ctr
        for namespace in $($ctr namespaces list --quiet); do
          for task in $($ctr --namespace "$namespace" tasks list --quiet); do
            $ctr --namespace "$namespace" tasks kill --all --signal KILL "$task"
            $ctr --namespace "$namespace" tasks delete --force "$task"
          done
        done
        systemctl disable --now containerd
        systemctl kill --kill-whom=all --signal=KILL containerd
        findmnt --raw --noheadings --output TARGET | grep '^/run/containerd/' | sort --reverse | xargs --no-run-if-empty umount --lazy
        true
    removes: "{{ __container_runtime_bin_dir }}/ctr"
  changed_when: true

- name: Read which packages this role has brought
  quorum.kube.package_record:
    path: "{{ __container_runtime_packages_folder }}"
    state: absent
  register: __container_runtime_brought_packages

- name: Remove these packages
  ansible.builtin.package:
    name: "{{ __container_runtime_brought_packages.packages }}"
    state: absent
    purge: "{{ true if __container_runtime_brought_packages.apt else omit }}"
  when: __container_runtime_brought_packages.packages | length > 0

- name: Put the configuration of before back
  ansible.builtin.command:
    argv: [cp, --archive, "{{ __container_runtime_before }}", "{{ __container_runtime_config }}"]
  changed_when: true
  when: __container_runtime_before in __container_runtime_found.stdout_lines

- name: Take the kernel's settings back for the next boot
  quorum.kube.kernel_settings:
    name: "{{ __container_runtime_requirements }}"
    state: absent

- name: Remove the images, and all else that containerd keeps
  ansible.builtin.command:
    argv: [find, /var/lib/containerd, -mindepth, "1", -delete]
    removes: /var/lib/containerd
  changed_when: true
  when: container_runtime_remove_images | bool

- name: Remove what this role has written, and folders in which nobody else has files
  quorum.kube.remove_files:
    files: >-
      {{ ([] if __container_runtime_before in __container_runtime_found.stdout_lines else [__container_runtime_config])
         + __container_runtime_own_programs + __container_runtime_own }}
    directories:
      - "{{ __container_runtime_config | dirname }}"
      - "{{ __container_runtime_drop_in | dirname }}"
      - "{{ __container_runtime_folder | dirname }}"
      - "{{ container_runtime_cni_bin_dir }}"
      - "{{ container_runtime_cni_bin_dir | dirname }}"
      - /etc/cni/net.d
      - /etc/cni
      - /var/lib/cni/networks
      - /var/lib/cni/results
      - /var/lib/cni
      - /opt/containerd/bin
      - /opt/containerd/lib
      - /opt/containerd
      - /var/lib/containerd
  vars:
    __container_runtime_own:
      - /run/containerd
      - "{{ __container_runtime_record }}"
      - "{{ __container_runtime_folder }}"
      - "{{ __container_runtime_brought }}"
      - "{{ __container_runtime_drop_in }}"

- name: Let systemd read its settings
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Run the containerd that was there before
  ansible.builtin.systemd_service:
    name: containerd
    state: started
    enabled: true
  register: __container_runtime_again
  failed_when: __container_runtime_again is failed and 'Could not find' not in __container_runtime_again.msg
  when: __container_runtime_before in __container_runtime_found.stdout_lines and container_runtime_package not in __container_runtime_brought_packages.packages

# It goes last, since it tells that there is something to put back: a run that is killed is taken up again.
- name: Remove the copy of the configuration of before
  ansible.builtin.file:
    path: "{{ __container_runtime_before }}"
    state: absent
