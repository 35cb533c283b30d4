---
breaking_changes:
  - >-
    kube_mirrors - the preset ``daocloud-workloads`` also covers ``nvcr.io``, so its mirror can obtain your pull secrets for that registry.
    If you have any, replace the preset with a mapping of the other registries before you run ``site``; see ``docs/mirrors.md``.
minor_changes:
  - >-
    manifest, kubectl-gate - check the pods of Volcano's Job, Kubeflow's PyTorchJob and its siblings, JobSet, LeaderWorkerSet, RayCluster and RayJob.
    A job that can never get the pods that it needs at once is now an error. Remove these kinds from ``pod_template_paths``, which takes precedence.
  - >-
    manifest, kubectl-gate - name each other custom resource whose pod template is not checked, also in ``unchecked_templates``.
  - >-
    manifest, kubectl-gate - the capacity table and its page have a column for each device that pods request, and sums for each kind of node.
    The page names the cluster and the time.
  - >-
    kubectl gate why - report a node that offers fewer devices than it has. The fix for a pod that needs them says so, too.
bugfixes:
  - >-
    manifest, kubectl-gate - the first number of nodes in a fix is the smallest that ends the errors, and each larger one says what it adds.
    The fix names the devices of the node, and advises no new node for a pod with a local volume.
  - >-
    manifest, kubectl-gate, schedule_info - a pod of another scheduler is unschedulable, and no longer ``unknown``, if its selectors, the taints
    or its devices leave no node. With ``pod_template_paths``, the ``replicas`` beside a template count.
  - >-
    manifest, kubectl-gate - the running pods of a custom resource in the manifests keep their room, and a DaemonSet that selects no node runs on ``no node``.
