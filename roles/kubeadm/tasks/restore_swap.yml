---
# Only after the kubelet has been configured to accept it.
- name: Restore the swap that an earlier run has stopped
  quorum.kube.internal.swap:
    state: restored
  when: __kubeadm_manages_kubelet and __kubeadm_allows_swap and 'restored' in kubeadm_state.swap_changes
