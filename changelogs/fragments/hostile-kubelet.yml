---
security_fixes:
  - status - the address of a Node can no longer add a request to the kubelet of a control plane node.
    With nss-myhostname on that node, a worker could run commands in its privileged pods.
  - status - an endless response from a kubelet no longer fills the memory of the control plane nodes.
  - node_eviction_info - a kubelet can no longer redirect the module to another URL.
  - kubeadm - with a stacked etcd, a mirror pod can no longer make a new control plane node join the etcd of a worker.
    Such a join now creates the ValidatingAdmissionPolicy ``quorum-kube-etcd-urls``.
  - kubeadm - the ValidatingAdmissionPolicy ``quorum-kube-node-records`` keeps a node from changing the finalizers and owners of its Node and its pods.
    A worker could block their deletion. ``remove_node`` names a finalizer that keeps a Node.
  - manifest, kubeadm - a worker that serves an aggregated API can no longer divert the requests for its objects to another API or a kubelet.
