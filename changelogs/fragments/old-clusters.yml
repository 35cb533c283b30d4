---
minor_changes:
  - certificates - rescue a kubeadm cluster that another tool has set up, with ``kube_rescue_confirm`` and an inventory without variables.
  - certificates - also renew a client certificate that is embedded in ``kubelet.conf``.
  - upgrade, status, certificates, backup - start from Kubernetes 1.29 on an adopted cluster. The other playbooks that change hosts
    stop until it runs 1.33.
  - upgrade - stop at a containerd that the target version does not support, and name what later versions need from the hosts.
