---
minor_changes:
  - gate - ``why`` explains the error ``destination policy`` of containerd 2.4.4, and names the setting ``enforce_destination_policy``.
bugfixes:
  - reset - removes the directory ``pods-api`` of a kubelet from 1.37 on. That directory no longer blocks a move to ``kube_data_dir``.
  - gate - on macOS, takes its proxy for the API server only from the environment, as kubectl does, and no longer from the system settings. So do the playbooks.
  - >-
    preflight - on RHEL 10 and its relatives, stops before any change if no repository has ``kernel-modules-extra`` for the kernel, and advises an
    update and a reboot.
  - >-
    container_runtime - on RHEL 10 and its relatives, also installs ``kernel-modules-extra`` for each newer installed kernel, so that ``br_netfilter``
    exists after the next boot.
