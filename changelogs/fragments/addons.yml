---
minor_changes:
  - addons - the new playbook, which ``site`` includes, installs the manifests, kustomizations and Helm charts of ``kube_addons``.
    Each passes the gate and is waited for, and no run deletes a volume, a CRD or a namespace.
  - bundle, status, upgrade - download the images of the add-ons, report their health, and check them against the target version.
  - examples - ``platform`` has local-path-provisioner, MetalLB and an application that uses both.
breaking_changes:
  - "kubeadm - an entry of ``kube_addons`` with ``network: true`` replaces ``kube_network_manifests``."
