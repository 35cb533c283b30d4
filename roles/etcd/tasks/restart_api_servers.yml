---
- name: Restart the static pods of the control plane
  quorum.kube.internal.control_plane_pods:
    state: restarted
