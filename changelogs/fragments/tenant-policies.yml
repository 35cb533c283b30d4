---
security_fixes:
  - kubeadm - a user who could create a Service could close SSH, etcd and the API on every node with ``externalIPs`` (CVE-2020-8554).
    A new cluster rejects them. On a running cluster, add ``external-ips`` to ``kube_tenant_policies``.
  - kubeadm - a new cluster keeps the pods of namespaces with the Pod Security level ``baseline`` or ``restricted`` off tainted control plane nodes.
    ``kube_tenant_policies`` can also keep them out of the system priority classes.
