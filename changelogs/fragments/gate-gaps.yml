---
minor_changes:
  - >-
    kubectl-gate, manifest - ``secret_values`` in ``.kubectl-gate.yaml`` names stand-ins for the values that a release takes from secrets,
    and ``own_sources`` the Git sources that get the files of the checkout.
  - kubectl-gate, manifest - apply the post-renderers of a HelmRelease, and the entries of ``valuesFrom`` that have a ``targetPath``.
  - >-
    kubectl-gate, manifest - reject a Service that requires an IP family which the cluster lacks. The families come from the cluster's default ServiceCIDR,
    or else from ``kube_service_subnet``, ``service_subnet`` or ``--service-subnet``. Allow the gate to list ``servicecidrs``, and save your snapshots again.
bugfixes:
  - kubectl-gate, manifest - the update of a Service is validated with the ``ipFamilyPolicy`` and the cluster IPs that the stored Service keeps.
  - kubectl-gate, manifest - a helmfile that cannot be evaluated no longer vanishes from the report if another release has a remote chart.
  - kubectl-gate, manifest - the name of a release from a Git source no longer has the path of the cache, so a baseline works on every machine.
  - kubectl-gate, manifest - a release that only an unused base declares gets no error for the values that an environment would add.
  - kubectl-gate, manifest - the HTML report no longer freezes the browser if some findings are in a chart of the cache and others are not.
  - kubectl-gate, manifest - ``value-not-read`` accepts a key that another value reads with ``tpl``.
security_fixes:
  - kubectl-gate, manifest - a variable with a default, such as ``${TYPE:=NodePort}``, is checked with that default.
  - >-
    kubectl-gate, manifest - an optional Secret that the repository lacks no longer lowers the errors of a HelmRelease.
    With any other Secret, a release that has errors counts as not checked.
  - >-
    kubectl-gate, manifest - a release counts as not checked if its Git source has another host, owner or revision than the checkout,
    if it deploys an excluded path, or if it has hooks, patches or a post-renderer of helmfile. If you deploy from a branch such as
    ``production``, list it in ``own_sources``.
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, a release counts as not checked if it depends on something that the gate
    cannot see, such as values in a Secret, a variable from the cluster, or a Git source that only the cluster defines.
    Settle these with ``secret_values``, ``variables`` and ``own_sources`` in ``.kubectl-gate.yaml``.
  - kubectl-gate, manifest - check the test hooks of a chart that are also installed, or that Flux or Argo CD runs.
  - >-
    kubectl-gate, manifest - apply the patches, components and images of Flux and Argo CD in the order of these tools.
    Also apply Flux's ``commonMetadata``, ``substituteStrategy`` and ``literal``, and let ``valuesFiles`` replace the defaults of a chart.
  - >-
    kubectl-gate, manifest - choose between Helm, kustomize and plain files as Argo CD does, and check all objects in a directory that
    Flux or Argo CD deploys, including those that look like a cluster snapshot or the settings of a tool.
  - >-
    kubectl-gate, manifest - an Application with a ``sourceHydrator``, or with an ``operation`` that syncs another source, counts as not checked.
    So does a release of helmfile whose ``helmDefaults.args`` set values.
