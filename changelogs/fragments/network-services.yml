---
bugfixes:
  - >-
    kubeadm - kube-proxy replaces a dead connection to the API within 10 s. It missed all changes of Services for 30 to 45 s
    after the death of the host with the VIP. The first run restarts kube-proxy node by node.
  - kubeadm - with the network ``routed``, NetworkManager leaves the pod bridge alone, and a lost address of the bridge comes back without a run.
  - external_lb - the address of the method ``local_address`` comes back without a run.
