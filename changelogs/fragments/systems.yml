---
minor_changes:
  - gate - ``why`` explains the error ``destination policy`` of containerd 2.4.4, and names the setting ``enforce_destination_policy``.
bugfixes:
  - reset - removes the directory ``pods-api`` of a kubelet from 1.37 on. That directory no longer blocks a move to ``kube_data_dir``.
  - gate - on macOS, takes its proxy for the API server only from the environment, as kubectl does, and no longer from the system settings. So do the playbooks.
