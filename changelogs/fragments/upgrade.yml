---
major_changes:
  - upgrade - the new playbook upgrades Kubernetes by patch and minor versions, with a plan, checks and rollback.
minor_changes:
  - kubeadm - supports Kubernetes 1.33.
  - preflight - rejects a ``container_runtime_sandbox_image`` without a tag or a digest.
