---
ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: The first release. ``quorum.kube.site`` turns blank Linux hosts
        into a highly available Kubernetes cluster, on a private cloud with haproxy
        and keepalived, or on a public cloud behind an existing load balancer. The
        gate predicts what Kubernetes 1.28 to 1.37 does with manifests, checks them
        against a policy, and applies them if there are no errors.
    fragments:
    - 0.1.0.yml
    release_date: '2026-11-30'
