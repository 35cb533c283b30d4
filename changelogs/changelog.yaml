---
ancestor: null
releases:
  0.9.0:
    changes:
      known_issues:
        - The largest cluster that has been run has 25 nodes, as containers on one machine. Larger ones were only simulated.
        - Only Debian 11 to 13 on amd64 are tested on hosts. Ubuntu, the RHEL family and openEuler have only unit tests.
        - Kubernetes 1.38 was run as 1.38.0-rc.0.
        - No playbook rotates the cluster CA, and a cluster uses IPv4 or IPv6, not both.
        - Backups do not contain the data of volumes.
        - "``docs/differences.md`` lists where the gate differs from Kubernetes, and ``docs/security.md`` what the defaults do not protect against."
      major_changes:
        - site - creates a highly available kubeadm cluster on blank Linux hosts, with Kubernetes 1.33 to 1.38, by default 1.37.2.
          The API endpoint is a virtual IP with keepalived and haproxy, or a provider's load balancer, even one that cannot hairpin.
        - site - reconfigures a running cluster from the inventory, node by node. That includes the API endpoint, and the settings of
          the control plane, the kubelets, kube-proxy and the scheduler. A setting that breaks a component is rolled back.
        - gate - predicts what Kubernetes 1.28 to 1.38 does with manifests, without a cluster. It finds invalid objects, QoS classes,
          Pending pods, stuck rollouts and harmful settings. It runs as the command ``kubectl-gate``, as a playbook, and as the action
          ``manifest``, which can also apply them.
        - preflight - reports all problems of the inventory and the hosts before anything changes.
        - status - shows what is broken, causes first, also while hosts or the API are down.
        - upgrade - upgrades Kubernetes by patch and minor versions, after it has checked the cluster against the target version.
        - certificates - renews the certificates of Kubernetes and etcd, even after they have expired. A timer on each control plane
          node renews those of Kubernetes between runs.
        - maintenance, remove_node - update and reboot hosts, and remove running or dead nodes.
        - backup, restore - save the whole cluster in one encrypted file or on a schedule in a restic repository, and restore it on
          blank hosts, also with other addresses.
        - addons - installs manifests, kustomizations and Helm charts after they have passed the gate.
          ``examples/platform`` has storage, MetalLB and an application.
      minor_changes:
        - cluster - has the pod network ``vxlan`` or ``routed``, which enforces NetworkPolicy and repairs lost routes and rules.
          An add-on can replace it.
        - cluster - has CoreDNS on every node, metrics-server, signed kubelet certificates, and memory reservations for the system.
        - cluster - encrypts Secrets, writes an audit log, and enforces the Pod Security level ``baseline``.
        - cluster - gets the labels, annotations and taints of its nodes from the inventory.
        - downloads - come from upstream with pinned checksums for the default versions, from mirrors, through a proxy, from packages,
          or from the offline directory that the playbook ``bundle`` fills. In mainland China, set ``kube_mirrors=daocloud``.
        - etcd - runs as a systemd service or stacked, with verified snapshots every six hours. For the service, playbooks upgrade,
          defragment and restore it, replace members, and rotate its CA.
        - users - log in with OIDC, or with a short-lived kubeconfig from the playbook ``kubeconfig``.
        - monitoring - ``kube_expose_metrics`` opens the metrics of the control plane, etcd, haproxy, kube-proxy, certificates and
          backups to Prometheus. The example includes alerts.
        - playbooks - lock the cluster before they can interrupt a service, and stop at a host of another cluster.
          You can preview a run with ``--check``, and repeat an interrupted one.
        - playbooks - rehearse drains on a snapshot of the live cluster, and change ``kube_batch`` worker nodes at once.
        - playbooks - trust a host only with data about itself. Worker nodes get no bootstrap token and no SSH login to other hosts.
        - site - shows a plan, and skips each role on the hosts where it has no work.
        - gate - finds and builds Helm charts, kustomizations, and the releases of Flux and Argo CD. Findings point to the line of the
          template or patch.
        - gate - validates custom resources, evaluates CEL rules and admission policies, and knows common operators.
        - gate - simulates updates, the loss of nodes or zones, drains and node autoscalers, on a cluster snapshot or a live cluster.
          It tries the changes of fields and the additional nodes that it suggests.
        - gate - enforces your own policy, with presets, waivers and a baseline.
        - gate - writes reports as text, JSON, HTML, SARIF, JUnit and annotations. It comes with a pre-commit hook, a GitHub Action
          and a GitLab template.
        - gate - warns if it has no rules for a Kubernetes version, and uses its newest. The roles reject such a version.
        - modules - ``pod_qos_info``, ``affinity_info``, ``schedule_info`` and ``eviction_info`` run single checks of the gate.
          Filters and tests cover quantities and QoS classes.
        - docs - ``make docs`` builds a site with offline search. The guides are in English and Simplified Chinese.
      release_summary: The first release. ``quorum.kube`` creates and operates highly available Kubernetes clusters on your own hosts,
        and predicts what Kubernetes does with your manifests. ``docs/stability.md`` lists the names that you can rely on.
    release_date: '2026-12-29'
