---
minor_changes:
  - manifest - predict the pods of Argo Rollouts, CloudNativePG and the Prometheus operator.
  - manifest - follow the references of these operators, Gateway API, KEDA, the Vertical Pod Autoscaler, cert-manager and External Secrets.
  - manifest - new rules check NetworkPolicies (selectors, ports, DNS, webhooks), and the verbs, resources and subjects of RBAC objects.
  - manifest - report a ``$(NAME)`` that stays as text, and a Job that never completes.
  - manifest - a note names the kinds whose fields were not validated for lack of a CRD.
  - snapshot - also save NetworkPolicies, the names of roles, and a few fields of common custom resources. Update the reader's ClusterRole.
bugfixes:
  - manifest - a custom resource lowers the severity of a finding only if it may create the missing object. Previously, any one turned several rules off.
  - manifest - findings that depend on unknown objects are worded as guesses, and settings that charts have on purpose are no longer warnings.
