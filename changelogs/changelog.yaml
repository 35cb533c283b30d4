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
  1.0.0:
    changes:
      breaking_changes:
        - endpoint_probe, endpoint_downtime - return ``state``, ``healthy``, ``downtime``
          and ``responses`` instead of ``verdict``, ``fine``, ``gap`` and ``answers``.
        - filters - remove those that only one role or playbook used, such as ``vrid``,
          ``hosts_entries`` and ``etcd_members``.
        - inventory - rename ``kube_preflight_accept`` to ``kube_preflight_ignore``,
          ``kube_etcd_even_members`` to ``kube_etcd_allow_even_members``, and ``kube_external_lb_shared_port``
          to ``kube_external_lb_proxy_port``.
        - keepalived - remove ``keepalived_interfaces``; the role reads the interfaces
          from the host.
        - kubeadm - CoreDNS runs as a DaemonSet, and pods prefer the one on their
          node. The Deployment has 0 replicas.
        - kubeadm - nodes reserve memory for the system. The next run restarts the
          kubelets one at a time. A node whose pods would no longer fit fails unchanged.
          See ``docs/failures.md``.
        - modules - rename ``endpoint_gap`` to ``endpoint_downtime`` and ``host_probe``
          to ``host_info``. The old names redirect.
        - modules, filters - those for hosts have new option names and return values;
          see ``ansible-doc``. Plugins marked as internal serve only the roles and
          can change in any version.
        - roles - variables use the standard terms, such as ``etcd_bin_dir``, ``kubeadm_cert_sans``,
          ``<role>_hostname`` and ``<role>_excluded_hosts``. Compare your inventory
          with ``ansible-doc -t role quorum.kube.<role>``.
        - snapshot, node_eviction_info - return ``version`` instead of ``release``.
        - ssh_trust - by default only control plane nodes log in to other hosts, with
          ``restrict,pty`` and ``from=``. The next run removes the keys of workers.
          If you use the role directly, set ``control_plane`` in ``ssh_trust_hosts``.
      bugfixes:
        - etcd_remove - stop a member and delete its keys only after it has left the
          cluster.
        - etcd_restore, etcd_rotate_ca - end the run when a host becomes unreachable.
        - load_balancer - do not remove the keepalived that holds the VIP while no
          other one runs.
        - manifest - only warn about a pod template that creates no pod yet, and about
          a quota that only the next rollout would exceed.
        - container_runtime - do not show files that only root may read in a diff.
        - container_runtime - report a missing containerd instead of a template error.
        - container_runtime, haproxy, keepalived - repeating an interrupted ``uninstall``
          keeps the host's previous configuration.
        - endpoint_downtime - return ``connections`` instead of ``attempts``, which
          Ansible overwrites.
        - etcd - ``etcd_extra_flags`` accepts quotes, backslashes, lists and mappings.
        - etcd - ``uninstall`` cleans up after a run that was interrupted before etcd
          was configured.
        - etcd - a member that was removed while its host was down joins again. A
          failed start shows its cause.
        - etcd - postpone a change of the unit while a member is down, instead of
          failing ``site``.
        - etcd - support moving the data out of a directory that is a mount point.
        - etcd - update the initial cluster settings from the inventory until the
          member has data.
        - etcd - with ``kube_source=packages``, start the unit of the role instead
          of that of the package.
        - etcd, haproxy, keepalived - read and validate ``kube_etcd_serial`` and ``kube_load_balancer_serial``
          in the inventory.
        - etcd_remove - accept an inventory with an even number of members.
        - etcd_rotate_ca - an interrupted run no longer leaves an API server stopped.
        - external_lb - keep the package nftables if the routed network needs it.
        - failover_test - validate the variables, report a lost client, and support
          two imports in one run.
        - haproxy - a busy API server whose TLS handshake takes more than 0.1 s no
          longer counts as down.
        - haproxy - a reload no longer sends connections to an API server that is
          down.
        - haproxy - load balancers that are not nodes check ``/readyz``, and get the
          cluster CA certificate.
        - haproxy, keepalived - ``uninstall`` removes the directories that the packages
          leave behind.
        - hosts - add a missing ``localhost``.
        - keepalived - ``uninstall`` removes the firewall rule, and keeps an unmanaged
          ``keepalived_script_user``.
        - keepalived - name the load balancers that ``--limit`` excludes.
        - keepalived - the nftables rule for VRRP comes back after a restart or reload
          of nftables.
        - keepalived - the role fails if it cannot capture advertisements.
        - keepalived - update the existing load balancers before a new one starts,
          so that it does not claim the VIP.
        - kubeadm - ``kube_network_manifests`` accepts a comma-separated string, and
          paths relative to the working directory.
        - kubeadm - do not create a second cluster while the first has no quorum.
          See ``kubeadm_init_confirm``.
        - kubeadm - fail if no API server is ready.
        - kubeadm - keep the routes to the other nodes while a node is added or removed.
        - kubeadm - replace the controller's kubeconfig if the admin certificate on
          the host is newer.
        - kubeadm - replace the dead member of a stacked etcd when a reinstalled control
          plane node joins.
        - kubeadm - restore the rules of a ``hostPort`` after nftables was flushed,
          with the routed pod network.
        - kubeadm - routes, rules and kube-proxy's table come back after a restart
          of nftables or the network service.
        - kubeadm - use ``kubeadm_cri_socket`` to reset an incomplete join, which
          failed on hosts with several runtimes.
        - manifest - a LimitRange without a namespace sets its defaults in the namespace
          of the task.
        - manifest - a new ReadWriteMany claim no longer ties its pods to one node,
          and a finished Job needs no quota.
        - manifest - a pod that fits by preemption is a warning instead of an error,
          also before Kubernetes 1.37.
        - manifest - a type error in a workload no longer causes findings for its
          Service, autoscaler and disruption budget.
        - manifest - accept a Node with a namespace, and a custom resource of the
          kind LimitRange.
        - manifest - accept a required pod affinity to a later manifest, and Jobs
          that fit one after another.
        - manifest - accept an unchanged Job whose template a webhook has extended.
        - manifest - do not count the running pods of an updated workload twice against
          a quota.
        - manifest - do not report ``namespace-missing`` for a cluster-scoped custom
          resource.
        - manifest - do not warn about tolerations, host ports and fallback labels
          that work as intended.
        - manifest - drop the notes about fields that a server-side dry run has validated.
        - manifest - fix a crash on an autoscaler that is defined twice with different
          targets.
        - manifest - keep the current number of pods if ``spec.replicas`` is omitted,
          within the range of the autoscaler.
        - manifest - only warn about Pod Security, quotas and LimitRanges if a running
          workload needs no new pod.
        - manifest - report ``rbac.authorization.k8s.io/v1alpha1`` and ``scheduling.k8s.io/v1alpha1``
          as removed.
        - manifest - report an option of the wrong type together with all other invalid
          options.
        - manifest - reports a missing ConfigMap or Secret that has the name of a
          workload.
        - manifest - skip named pipes in directories instead of waiting forever.
        - manifest - validate names, labels and annotations of all kinds without a
          cluster.
        - manifest, affinity_info - an environment variable of the wrong type in the
          pod template of a custom resource is no longer shown as ``null``.
        - preflight - an invalid ``kube_etcd`` no longer hides other problems.
        - preflight - check that the files of ``kube_network_manifests`` exist.
        - preflight - do not report a port that is closed during the check.
        - preflight - recognize a disconnected network, a missing ``kube_node_ip``
          and a VIP that was added by hand.
        - preflight - reject a string as the value of a list or mapping, and report
          all invalid labels at once.
        - preflight - report a control plane that an interrupted restore has left
          stopped.
        - preflight - report how many errors cannot be ignored.
        - preflight - report misspelled groups, such as ``kube_nodes``.
        - preflight - require a root login only on hosts to which another host logs
          in.
        - reset - delete the record of the etcd cluster, so that ``site`` can create
          a new one. An interrupted reset can be repeated.
        - roles - accept booleans as strings (``-e haproxy_fail_open=false``).
        - schedule_info - bind the claims and volumes of the manifests like the PersistentVolume
          controller.
        - schedule_info - preemption no longer restores a running pod that the manifest
          replaces.
        - site - find the kubeconfig for ``kube_gate_src`` if ``kube_cluster_name``
          is set for a group other than ``all``.
        - ssh_trust - ``uninstall`` removes the key of an incomplete rotation.
      major_changes:
        - backup, restore - new playbooks that save the whole cluster in one Ansible
          Vault file, and restore it on blank hosts, also with other addresses.
        - certificates - add the playbook, which shows and renews the certificates
          of Kubernetes and etcd, even after they have expired. ``site`` renews them
          too.
        - kubectl-gate - the Python package ``quorum-kube`` installs the collection
          and a command that runs the gate without Ansible. It comes with a pre-commit
          hook, a GitHub Action and a GitLab template.
        - maintenance - add a playbook that updates packages and containerd, and reboots,
          one drained node at a time.
        - remove_node - add a playbook that removes running or dead hosts from the
          cluster and from all other hosts.
        - upgrade - the new playbook upgrades Kubernetes by patch and minor versions,
          with a plan, checks and rollback.
      minor_changes:
        - manifest - add the rule ``priority-class-conflict``, and report terminating
          namespaces, claims outside a LimitRange and unusable inline CSI volumes.
        - collection - reword task names, messages and documentation. Rule IDs, the
          structure of reports and the messages of Kubernetes stay the same.
        - container_runtime - ``uninstall`` starts a previously installed containerd
          again.
        - container_runtime - change running nodes one by one, and stop if a node
          no longer starts pods.
        - docs - ``docs/stability.md`` says which names are stable and for how long.
        - docs - ``make docs`` builds a site with offline search and a reference of
          all public plugins, roles and playbooks.
        - docs - add guides in English and Simplified Chinese on QoS, affinity, Pending
          pods and high availability.
        - etcd - hosts no longer need ``openssl``.
        - etcd - raise ``etcd_cert_valid_days`` from 365 to 3650, because no timer
          can renew these certificates. The next run replaces them without a restart.
          To prevent that, set the previous value.
        - etcd - renew certificates one member at a time, even if all are due.
        - etcd - set ``OOMScoreAdjust=-998`` and hold the packages. The next run restarts
          the members one at a time.
        - examples - add the definition of an execution environment.
        - haproxy, keepalived - the kernel kills pods before these services when memory
          runs out.
        - keepalived - ``keepalived_advert_interval_seconds`` is 0.09 by default,
          so a failover takes less than 0.5 s.
        - kubeadm - Services drop the pods of a dead node after 20 s instead of 50
          s. The next run restarts kube-controller-manager.
        - kubeadm - a shutdown gives pods 30 s to terminate.
        - kubeadm - install ``nftables`` if the routed network needs it.
        - kubeadm - install a timer with which each control plane node renews its
          certificates (``kube_certificate_timer``).
        - kubeadm - supports Kubernetes 1.33.
        - kubeadm - update ``--etcd-servers`` and ``kubeadm-config`` when the etcd
          hosts change, one API server at a time.
        - manifest - add the report formats ``codequality`` and ``github``.
        - manifest - add the rules ``autoscaler-disabled``, ``claim-never-binds``,
          ``configuration-key-missing``, ``container-never-starts``, ``kubelet-rejects-pod``
          and ``sysctl-forbidden``.
        - manifest - add the rules ``backend-missing``, ``generated-name-invalid``,
          ``hook-dependency-missing``, ``ingress-route-conflict``, ``limit-unreachable``,
          ``network-policy-not-enforced``, ``service-address-conflict`` and ``service-selects-other-pods``.
        - manifest - add the rules ``claim-shared``, ``generated-pod-invalid`` and
          ``webhook-blocks-own-pods``.
        - manifest - check the manifests beside a kustomization, or build it with
          ``kustomize`` (``kube_gate_kustomize``).
        - manifest - reject kinds and API versions that a built-in API group does
          not have in the selected Kubernetes version.
        - manifest - report a kustomize patch without its kustomization, and duplicates
          in alternative files, as notes.
        - manifest - report changes of immutable fields (``immutable-field``), violations
          of the Pod Security Standards (``pod-security``) and the warnings of kube-apiserver
          (``api-warning``).
        - manifest - report how many pods of a workload run, name the victims of a
          preemption, and report each cause once.
        - manifest - report removed immutable fields, volumes of removed plugins,
          and probes of undeclared ports.
        - manifest - show one screen with equal findings grouped. ``-v`` shows all
          findings and the eviction order.
        - manifest - simulate the rollout of every running workload by default. ``kube_gate_rollout``
          adds new workloads.
        - manifest - the option ``return_values`` selects which of the large values
          the task returns.
        - manifest - the text report counts the objects of which only the metadata
          was checked.
        - manifest - validate CRDs, and custom resources by the schema of their CRD
          (new rules ``crd-missing`` and ``cel-not-evaluated``).
        - manifest - validate LimitRanges, ResourceQuotas, PodDisruptionBudgets, PersistentVolumeClaims,
          PriorityClasses, RuntimeClasses, and the name, type, selector and ports
          of Services.
        - manifest - validate all fields of the built-in kinds that a release can
          contain, such as autoscalers, ingresses, roles, Secrets and webhooks. A
          finding ``unknown`` names the fields that were not validated, such as CEL
          expressions.
        - manifest - warn about kinds that cannot be listed in the live cluster.
        - manifest, affinity_info - ``unknown-field`` also reports the fields of later
          Kubernetes versions.
        - manifest, schedule_info - start faster without a live cluster.
        - preflight - apply the rules of each role, and report expiring certificates
          and swap that returns at boot.
        - preflight - rejects a ``container_runtime_sandbox_image`` without a tag
          or a digest.
        - preflight, status - warn that the routed pod network does not enforce NetworkPolicy.
        - roles - ``uninstall`` lists the files that it would remove in check mode.
        - roles - comments in managed files change, so the next run can reload or
          restart their services once.
        - site - change the API endpoint of a running cluster (mode, address, name,
          port or load balancers) without downtime. Preflight shows the plan; partial
          runs reject such a change, which used to disconnect all worker nodes.
        - site - set up etcd backups, also for a stacked etcd. Scheduled backups need
          a bounded amount of memory.
        - site - stop after a task has failed on a control plane node.
        - snapshot - also save workloads, CRDs, APIServices, Ingresses and role bindings.
          Update the ClusterRole from ``docs/snapshot.md``, and save your snapshots
          again.
        - snapshot - record applied field names and checksums of pod templates. Save
          snapshots again to use them.
        - status - check services, edited files, disks, memory, swap, clocks, certificates,
          the control plane and its pods.
        - status - report broken connections of pods and components, deleted objects
          and permissions, failing webhooks, and damage that would show only at the
          next start of a service.
        - status - show the age of the last cluster backup, and warn after seven days.
        - status - show the etcd members, a lost quorum, alarms, the age of the last
          good backup, and failing backups.
        - status - warn about the end of life of the Kubernetes version and about
          drift from the inventory, and check the controller's kubeconfig. Add ``kube_status_json``
          and ``kube_status_fail_on`` for monitoring.
      release_summary: 'The first stable version: ``docs/stability.md`` lists the
        names that you can rely on. The command ``kubectl-gate`` runs the gate without
        Ansible, also in pre-commit, GitHub and GitLab. New playbooks upgrade a cluster,
        renew its certificates, remove nodes, reboot hosts, and back up and restore
        the whole cluster. If you use 0.1.0, read the breaking changes first, and
        run ``site`` with ``--check --diff``.'
      removed_features:
        - gate - remove the separate module for reports. ``quorum.kube.manifest``
          prints its own.
      security_fixes:
        - container_runtime - hide ``container_runtime_environment`` from local users
          and logs. If it contains passwords, change them, because they were readable
          before.
        - container_runtime - hold the containerd package, and pin the checksums of
          the default versions.
        - etcd, kubeadm - Git and the collection tarball ignore the etcd CA, the snapshots
          and the admin kubeconfig.
        - etcd_remove - delete the keys of a removed member, also if you select it
          by ID or peer URL.
        - keepalived - pods can no longer take the VIP away with forged VRRP packets.
          The firewall rules name the peers; with firewalld, the role removes its
          earlier rule for all sources.
        - kubeadm - ``kubeadm_super_admin_kubeconfig`` moves ``super-admin.conf``
          to the controller.
        - kubeadm - local users can no longer block a run. The checksum of kubectl
          is pinned.
        - manifest - a manifest can no longer inject lines or commands into a CI log.
        - manifest - hide the credentials of webhook URLs in findings and reports.
        - manifest - reports no longer show misspelled or misplaced data of a Secret,
          or the data in a SecretList.
        - manifest - the diff of a deleted Secret no longer contains its last-applied
          annotation.
        - preflight - warn if the cluster CA key would reach temporary files because
          pipelining is off.
    fragments:
      - 1.0.0.yml
      - backup.yml
      - certificates.yml
      - chaos.yml
      - documentation.yml
      - endpoint.yml
      - etcd.yml
      - gate-built-in-kinds.yml
      - gate-custom-resources-and-updates.yml
      - gate-more-reports.yml
      - gate-output.yml
      - gate-running-pods.yml
      - gate-severities.yml
      - gate.yml
      - host-failures.yml
      - kubectl-gate.yml
      - nodes.yml
      - preflight.yml
      - roles.yml
      - safeguards.yml
      - standard-terms.yml
      - trust-and-backups.yml
      - upgrade.yml
    release_date: '2026-12-25'
