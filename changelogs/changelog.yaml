---
ancestor: null
releases:
  0.10.0:
    changes:
      breaking_changes:
        - The collection no longer requires ``kubernetes.core`` and the Python library
          ``kubernetes``, but ``urllib3``. If you have installed only the collection,
          run ``pip install -r meta/ee-requirements.txt`` again. If your own tasks
          use ``kubernetes.core``, list it in your requirements, also of an execution
          environment. A kubeconfig with ``auth-provider`` still needs the library.
          The extra ``ansible`` keeps both.
        - backup - its files and the backups of the nodes have a new field, with which
          0.9.0 cannot read them. Update all controllers.
        - kube_addons - with ``traefik``, the API server rejects an Ingress with a
          login or a list of addresses for ingress-nginx that Traefik would ignore.
          ``status`` names the existing ones, which are open to all clients. Set the
          value ``nginx`` of the add-on, and give them the class ``nginx``; replace
          ``denylist-source-range`` and ``auth-tls-match-cn``.
        - kube_mirrors - the preset ``daocloud-workloads`` also covers ``nvcr.io``,
          so its mirror can obtain your pull secrets for that registry. If you have
          any, replace the preset with a mapping of the other registries before you
          run ``site``; see ``docs/mirrors.md``.
        - kubectl gate, manifest - the result is ``incomplete`` (exit code 3), and
          no longer ``accepted``, if a check needs a kind that the user may not list.
          Bind the ClusterRole of ``examples/gate/reader-role.yml``. With ``state=present``,
          the task still applies the release. The last line and the new return value
          ``gaps`` name the kinds, in place of a warning for each.
        - kubectl gate, manifest - the result is ``incomplete`` if ``--drain`` lacks
          the budgets or another object. Use the live cluster or ``kubectl gate snapshot``,
          or add ``--snapshot-complete`` if the cluster has none.
        - kubectl gate, manifest - the result is ``incomplete``, and nothing is applied,
          if the gate cannot decide ``schedulable`` or ``survive_node_loss`` for your
          own policy rule with the severity ``error``. Give it a cluster or a snapshot,
          or give the rule the severity ``warning``. The rules of a preset are not
          affected.
        - kubectl gate, manifest, schedule_info - a label of a hand-written Node that
          is no string is an error, and no longer ignored. Put values such as ``true``
          or ``1`` in quotes. Saved snapshots are not affected.
        - kubectl-gate, manifest - ``drain`` reports an error if it ends a Job, if
          admission or a stopped webhook prevents a replacement, or if a removal takes
          the last node of a bound volume. ``survive`` counts such pods as ``unplaced``.
          Follow the fix, or waive the finding.
        - kubectl-gate, manifest - a release that would wait for a pod on an unreachable
          node is rejected, such as one with ``Recreate``, a StatefulSet, or a DaemonSet
          whose ``maxUnavailable`` is used up. Repair the node or delete its Node
          first.
        - manifest - ``state=absent`` deletes dependents such as the pods of a Job,
          as kubectl does. To keep them, set ``propagationPolicy`` in ``delete_options``
          to ``Orphan``.
        - manifest - ``state=absent`` refuses a Namespace or CRD that would take claims
          with it which the release does not name. Leave that object out, add the
          claims to the manifests, or delete them first.
        - manifest - always applies server-side, and has lost the options ``append_hash``,
          ``apply``, ``force``, ``hidden_fields`` and ``merge_type``. Remove them,
          and also ``server_side`` unless the state is ``gated``. A field that you
          delete from a manifest now leaves the object, so run with ``--check --diff``
          first.
        - manifest - finds a relative input as ``ansible.builtin.copy`` does, in the
          ``files`` of the role or beside the playbook, and writes a relative ``report``
          or ``chart_cache`` beside the playbook. If you run the playbook from another
          directory, correct these paths, or make them absolute.
        - manifest - requires ``state``. Add ``state=gated`` to each task that has
          none.
        - manifest - the return value ``results`` is now ``placements``, so that ``--diff``
          works in a loop. Rename it in your plays, and in ``return_values``. The
          JSON report and ``schedule_info`` keep ``results``.
        - manifest, addons - refuse to apply a hook that Helm runs only for a deletion
          or a rollback. Render the chart with ``helm template --no-hooks``, or remove
          that object.
        - 'manifest, kube_addons - the last line of a manifest now always ends with
          a line break, as in kubectl. If a file or a ``definition`` without a final
          newline ends in a block such as ``key: |``, that value gains one, which
          can restart pods and change an add-on''s ``checksum``. Run with ``--check
          --diff`` first, and write ``key: |-`` to keep the old value.'
        - manifest, kubectl-gate, the info modules - a manifest is unreadable if a
          value between brackets or braces has a ``?`` without quotes, which kubectl
          cannot parse, or if a key is indented with a no-break or full-width space.
          Quote the value, and type plain spaces. The error names the line.
        - manifest, node_labels, schedule_info, snapshot - select the cluster as kubectl
          does. Among several kubeconfigs, the first ``current-context`` wins, and
          a pod uses its own cluster only without a kubeconfig. If you list several
          files, or run in a pod, compare ``kubectl config current-context`` with
          the cluster that you mean, or set ``context``.
        - manifest, node_labels, schedule_info, snapshot - send no token or password
          to a server with ``http://``, as in kubectl. Use its ``https://`` address,
          or ``kubectl proxy``, which logs in by itself.
        - node_labels - fails before any change if a node has a declared key with
          another value that it does not manage. That is the new default ``fail_if_different``.
          Set ``node_labels_conflicts`` (in the module, ``conflicts``) to ``take``
          to apply your value, or to ``keep`` for the previous warning.
        - node_labels - the module requires ``owner``. Add ``owner=inventory`` to
          keep the previous record, which ``site`` also uses, or give each task an
          owner of its own. With ``state=absent``, remove ``labels``, ``annotations``,
          ``taints`` and ``absent_taints``, which are now refused.
        - playbooks - a run that began without the API fails if that is still down
          at its end. To accept that during a repair, add ``-e kube_verify_ignore=kubernetes``.
        - playbooks - also stop if a variable of the collection is only in ``group_vars``
          or ``host_vars`` beside a playbook that your own imports on the way to the
          collection's. The run ignored it. Move it beside the inventory; if the cluster
          exists, first compare it with the value that the cluster has.
        - playbooks - stop before any change if a variable of the collection is only
          in ``group_vars`` or ``host_vars`` beside your playbook, or in the ``vars``
          of ``import_playbook``, where a run ignored it wholly or in part. Move it
          beside the inventory, or pass it with ``-e``. The options that a play can
          deliver, such as ``kube_confirm`` and ``kube_gate_src``, stay allowed.
        - preflight - refuses a new host with the CNI file of another network, with
          another etcd or its data where the cluster's is to run, with other files
          than the logs of pods in ``/var/log/pods``, or with a running containerd
          whose binaries ``site`` would replace. Move the files away, or use another
          host. For containerd, ``kube_replace_unmanaged`` allows the replacement.
        - reset - on a host that an earlier version has set up, a haproxy, keepalived
          or containerd gets its previous configuration back, but stays stopped unless
          Docker needs it, because its previous state is unknown. The run names it;
          enable and start it if it ran before.
        - restore, backup_verify - ``kube_restore_from=repository`` is refused if
          a restored cluster and its original have both sent backups. Name one by
          its ID, or delete those of the copy as in ``docs/restore.md``.
        - roles - the header of each file is ``Ansible managed``, whatever ``ansible_managed``
          says. One with a date restarted etcd, containerd and the kubelets in each
          run. If you have set it, plan for one last rolling restart by the next ``site``.
        - roles - the tasks on the controller use the Python that runs Ansible, also
          if the inventory names another one for ``localhost``. Install ``cryptography``
          and the other libraries of the guide there.
        - 'schedule_info, manifest, kubectl-gate - if nodes times pods exceeds 20,000,
          ``feasible``, ``reasons`` and ``details`` are filled only for pods that
          do not fit, and for the first replica of as many workloads as that size
          allows. The other results have ``nodes_listed: false``. Test ``schedulable``
          or ``feasible_count`` instead of ``feasible``, or check fewer workloads
          at once. The text and HTML reports stay the same.'
        - status - exits with code 2 if the cluster has a problem. To keep the exit
          code 0, add ``-e kube_status_fail_on=never``.
        - status - with a repository, a volume that no node saves is a problem, and
          no longer a warning. Follow its fix, or list its claim in ``kube_volume_backup_exclude``.
        - 'upgrade, maintenance, remove_node, site - a drain waits for the running
          pod of a Job that an eviction would end, such as one with ``backoffLimit:
          0``, and stops after ``kube_drain_timeout_seconds``. For a longer Job, raise
          that timeout, or give the Job up with ``-e kube_drain_force=NAMESPACE/job/NAME``.'
        - volume_restore - fails after its downloads if a volume is in no snapshot,
          or if its host is unreachable; so does ``--check``. If a script must go
          on without a volume, add its claim to ``kube_volume_backup_exclude``.
      bugfixes:
        - The Python package installs with the extra ``cel`` on Python 3.15, without
          the CEL runtime. It requires ``cryptography`` 42, which the etcd CA needs.
        - addons, manifest, node_labels, schedule_info, snapshot - wait for an API
          server that restarts, also if it answers 403 or a gateway answers 502. A
          snapshot that an outage has cut short replaces no file.
        - certificates - completes and unlocks the cluster while the first control
          plane node is down.
        - concise - if a plan refuses a run for a dead host, the last line no longer
          points to another task.
        - concise - no longer says ``finished`` after Ansible has ended a run at an
          unreachable host.
        - etcd - the run that creates the CA ends with its path, and a later run says
          when ``etcd_ca_dir`` is missing. Under AWX or CI, put it on storage that
          outlives the job.
        - etcd_rotate_ca - refuses a host that is down before it creates the new CA,
          and leaves no lock.
        - gate - a hook that runs before an upgrade must fit the quota of the cluster,
          not the one that the release brings.
        - gate - a preempted pod keeps its room from the other new pods while it terminates.
          A release whose preempted pod returns to its node is not rejected.
        - gate - a release that fits a ResourceQuota in the end, but hangs at it on
          the way, is rejected with ``rollout-exceeds-quota``. That happens if several
          workloads lower their requests in a full quota.
        - gate - a release that only removes a placement field or a limit starts a
          rollout, also if only kubectl's annotation shows that the last manifest
          had it.
        - gate - pods that a ResourceQuota refuses no longer cause the error ``unschedulable``
          for a workload that they would preempt.
        - gate - the warning ``preempts`` says if admission rejects the replacement
          of a victim.
        - gate - the warning ``rollout-stuck`` also names the unready pod that keeps
          an ``OrderedReady`` StatefulSet from scaling.
        - gate - without the CEL runtime, as on Python 3.15, the last line and the
          HTML report say that CEL rules were not checked.
        - hosts, ssh_trust - a managed block ends with a line break, also in a file
          that had none, so an appended line stays intact.
        - keepalived - the firewall script and the filter of VRRP packets are in ``/usr/local/libexec``
          and ``/etc/quorum.kube``, where SELinux lets the units use them. ``site``
          moves them, and reloads keepalived.
        - kube_addons, manifest, kubectl-gate - with ``traefik``, an Ingress is admitted
          if its allow list contains ``0.0.0.0/0``. The API server denied the HTTP-01
          challenges of cert-manager. Run ``site`` to repair the policy of a running
          cluster.
        - kubeadm - a repeated run no longer ignores data in ``/var/lib/etcd`` that
          kubeadm has refused.
        - kubeadm - no longer changes the mode or owner of your own files in ``/etc/kubernetes``
          and its ``pki``, such as ``cloud.conf``.
        - kubectl gate why - advises a ``maxUnavailable`` that frees a blocked rollout
          even if pods are already missing.
        - kubectl gate why - checks a wildcard's certificate with the hosts of the
          rules, and names the certificates that ``-A`` does not check.
        - kubectl gate why - counts at least the replicas that a workload wants.
        - kubectl gate why - exits with 1 for an Ingress or an HTTPRoute whose workload
          is scaled to 0.
        - kubectl gate why - explains the newest of several Pending or failing pods,
          and not one of an earlier template.
        - kubectl gate why - names the ``nodeName`` of a template whose pods the kubelet
          rejects.
        - kubectl gate why - reports no problem after an orderly reboot, or for two
          pods of a rollout that share a node.
        - kubectl gate, manifest - a rollout follows its controller in which old pod
          goes first, and in scaling the old template. A pod of the release that is
          preempted and stays Pending is an error.
        - kubectl gate, manifest - running pods keep their nodes unless the apply
          starts a rollout. After a taint, a cordon or a changed label, the gate rejected
          good releases, and accepted some whose pods stayed Pending.
        - kubectl gate, manifest - sees that a changed probe or mount, or a removed
          variable, starts a rollout, and rejects one that would hang. Save your snapshots
          again to get that without a cluster.
        - kubectl gate, manifest, schedule_info - a loss counts the pods that are
          Pending or on a dead node.
        - kubectl gate, manifest, schedule_info - the pods of a lost node go by priority,
          preempt, and wait for their partners.
        - kubectl-gate - ``--drain-remove`` accepts a pod that is Pending only until
          the Node is deleted.
        - kubectl-gate - ``why`` no longer confirms a patch that undoes the correction
          of a template, or that changes nothing. It reports a failed resize and an
          error of the scheduler, and advises a memory limit for a container that
          has filled its node.
        - kubectl-gate - a server error in ``--dry-run=server`` is repeated, and then
          ends with exit code 2 instead of a rejection.
        - kubectl-gate - the capacity table offers no node that holds data in a ``hostPath``,
          or that a CronJob or a workload without replicas needs.
        - kubectl-gate - the capacity table says how many pods and namespaces a snapshot
          of another tool has, and an unreadable one gets no table.
        - kubectl-gate, upgrade - a resource that only another scheduler or an extender
          counts, such as a shared GPU, is unknown instead of an error.
        - maintenance - with dnf, no longer drains a node for an update that a version
          lock or the priority of a repository prevents.
        - manifest - ``state=absent`` deletes an object whose manifest has an API
          version that is no longer served, and fails for a kind that its API has
          never had. The 404 page of a gateway no longer counts as a deleted object.
        - manifest - counts a write that ends with a timeout or a server error as
          ``unknown``, and no longer as rejected.
        - manifest - installs a Job that deletes itself, a kind whose name ends in
          ``List``, a CRD together with a use of its new field, and a new namespace
          despite a policy against ``default``.
        - manifest - shows each warning of the API server, names a manifest that ansible-vault
          has encrypted, and fails a deletion while the API of its kind is down.
        - manifest, addons - fail for an object that is being deleted, and for a failed
          Job that has deleted itself. Without its events, they warn.
        - manifest, addons - survive a failover of the API, and repeat a request after
          a lost connection, a 429 or a 5xx. ``wait_timeout`` always ends the wait.
        - manifest, kubectl-gate - a baseline still knows a finding whose message
          has changed.
        - manifest, kubectl-gate - a custom kind that cannot be listed causes a warning,
          and no longer stops the check.
        - manifest, kubectl-gate - a quota counts the pods that a release leaves alone
          as they are, and not with the defaults of a later LimitRange.
        - manifest, kubectl-gate - an unknown ``timeZone``, a ``clusterIP`` outside
          the ServiceCIDRs, and a ``nodePort`` outside the range that the pods of
          kube-apiserver show are errors. So is a server-side apply that drops a key
          from another manager's ``nodeSelector``.
        - manifest, kubectl-gate - the SARIF report fits GitHub. A waived finding
          is a warning, and findings of standard input and of drains have a location.
          GitLab's report has the line of a waived finding.
        - manifest, kubectl-gate - the first number of nodes in a fix is the smallest
          that ends the errors, and each larger one says what it adds. The fix names
          the devices of the node, and advises no new node for a pod with a local
          volume.
        - manifest, kubectl-gate - the gate checks a workload as it will be stored,
          with what the apply keeps of ``kubectl set``, ``patch`` and ``rollout pause``.
          It predicted the class, the nodes and the rollout without these fields.
          The note ``apply-keeps-field`` names them. Save your snapshots again, so
          that they show which lines a client-side apply removes, and the range of
          node ports.
        - manifest, kubectl-gate - the running pods of a custom resource in the manifests
          keep their room, and a DaemonSet that selects no node runs on ``no node``.
        - manifest, kubectl-gate, kube_addons - an emoji in the values or patches
          of a release no longer stops its build.
        - manifest, kubectl-gate, schedule_info - a pod of another scheduler is unschedulable,
          and no longer ``unknown``, if its selectors, the taints or its devices leave
          no node. With ``pod_template_paths``, the ``replicas`` beside a template
          count.
        - manifest, kubectl-gate, the info modules - read manifests, snapshots and
          policies as kubectl does, also with a comment in GBK, with a byte order
          mark in each document, or in UTF-16. Errors name a no-break space, a full-width
          colon, and a value that is not UTF-8.
        - manifest, node_labels, schedule_info, snapshot - reach a server at an IP
          address with urllib3 1.26, and accept ``auth-provider`` with ``kubernetes``
          24.2.
        - node_labels - no longer refuses a harmless change because of the names of
          the pods, and names the pods that a restart would preempt.
        - playbooks - the tasks that read a host which may be down also go on with
          ``any_errors_fatal = true`` in ``ansible.cfg``.
        - preflight - checks that the hosts which send backups can install restic,
          and names ``epel-release``.
        - preflight - recognizes the errors of sudo-rs.
        - preflight - reports a host name that ends in a number, which the roles reject,
          and no longer suggests one.
        - preflight - reports a missing library of the client also if the inventory
          has only node labels.
        - preflight - warns if kubespray's variable ``ip`` differs from the address
          that a node gets, and names ``kube_node_ip``.
        - rebalance, kubectl-gate why - move a pod whose ``hostPath`` is only read,
          or belongs to the system.
        - remove_node, reset - leave the configuration files of a Debian package that
          you have edited, and do not purge a package whose settings the host had
          before.
        - remove_node, reset, site - no longer erase your files in ``/var/lib/kubelet``
          and in ``manifests``, ``pki`` and ``tmp`` of ``/etc/kubernetes``, your ``99-kubelet.conf``
          of logind, or a program that you have installed over the collection's. The
          plan names what stays. A mount below those directories of ``/etc/kubernetes``
          stops the reset of its host.
        - reset - no longer starts and enables a keepalived or haproxy that was stopped
          before ``site``.
        - reset - says that IP forwarding lasts until the next boot.
        - reset, etcd_remove - leave an etcd alone that the collection has not installed,
          with its unit, binaries and keys.
        - reset, remove_node - keep the audit log, a disk on ``/var/log/pods``, and
          other CNI files beside the built-in network.
        - reset, remove_node - keep the host's own nftables chains in the tables ``filter``,
          ``nat`` and ``mangle``.
        - reset, remove_node - remove the rules of kube-proxy also on a host without
          the program ``iptables``.
        - restore - a restored cluster tags its backups and volumes, so that a practice
          restore neither expires nor replaces those of production. A cluster that
          0.9.0 has restored has no tag.
        - restore - restores the cluster while a worker is down, and ends with the
          advice to run ``site`` when it is back.
        - roles - ``ansible_become``, ``ansible_connection`` and ``ansible_python_interpreter``
          of the group ``all`` no longer apply to the controller.
        - roles - work with dnf 5.
        - schedule_info - reaches a live cluster behind a bastion.
        - site - keeps a copy of each binary, CNI plugin and unit that it replaces,
          and names it first. ``reset`` restores it.
        - site, add_node - stop before the first worker joins if a pod of the only
          node could not start again with the control plane taint. They failed after
          the join. List that node under ``kube_node``, too.
        - status - checks the certificates of sites on a VM that the controller reaches
          only at its public address, and those of a wildcard.
        - stored files - their readers ignore an unknown key, and refuse an unknown
          version, also of a snapshot or a baseline.
        - upgrade - names a host that is down in its plan, and unlocks the cluster.
        - volume_restore - with restic 0.18 or later, restores a volume that was saved
          without SELinux on a host that has it.
      minor_changes:
        - The GitHub action, the GitLab template and the example of an execution environment
          use Python 3.15.
        - affinity_info, eviction_info, pod_qos_info, schedule_info - start at once
          on the controller. With ``become``, ``async``, another Python or a live
          cluster, they run as modules, as before.
        - kubectl gate why - names each workload with a running pod that its own selector
          or affinity would not put on that node again, and the restart that moves
          it. That is a problem with the topic ``misplaced`` and the exit code 1;
          a taint that the pod does not tolerate is a hint.
        - kubectl gate why - report a node that offers fewer devices than it has.
          The fix for a pod that needs them says so, too.
        - kubectl gate, manifest - ``--survive 1`` without manifests shows the capacity
          of a cluster. For each node, it has the requests, what happens if it fails,
          and whether it can go; then it names nodes that can go together. The JSON
          report and ``manifest`` return that as ``capacity``, and the HTML report
          has a page for it.
        - kubectl gate, manifest - ``--survive`` needs no manifests, and reports the
          other workloads that a loss strands. It starts from the cluster after the
          release and after ``--drain-remove``.
        - kubectl gate, manifest - the fix names ``kubectl rollout restart`` for a
          workload that is in the way on a reserved node.
        - kubectl-gate - accepts ``--force-conflicts``, flags such as ``-n`` before
          ``why``, and ``*.example.com`` in ``NO_PROXY``. In a pod without a kubeconfig,
          it uses that cluster.
        - kubectl-gate - uses the client of the modules. It waits for an API server
          that restarts, and accepts HTTPS proxies, passwords and, with the library
          ``kubernetes``, ``auth-provider``.
        - kubectl-gate, manifest - the capacity table says what a loss does to each
          service, wraps its sentences, and marks an answer as ``tight`` if it depends
          on the order of the pods. The report has a typed ``reason`` in ``survival[].fates``,
          ``drain.affected`` and ``capacity.nodes[].services``.
        - kubectl-gate, manifest, upgrade, maintenance, remove_node - the new warning
          ``drain-loses-data`` names a pod that leaves its data in a ``hostPath``.
          Save snapshots again, so that they record which volumes a pod writes to.
        - manifest - a run without a change ends with ``unchanged``, and a refused
          deletion with ``nothing was deleted``.
        - manifest - needs half as many requests. It does not send an object again
          that the dry run has found unchanged.
        - manifest - takes objects over from kubectl, Helm and ``kubernetes.core.k8s``,
          so that a line which you delete later goes.
        - manifest, kubectl-gate - check the pods of Volcano's Job, Kubeflow's PyTorchJob
          and its siblings, JobSet, LeaderWorkerSet, RayCluster and RayJob. A job
          that can never get the pods that it needs at once is now an error. Remove
          these kinds from ``pod_template_paths``, which takes precedence.
        - manifest, kubectl-gate - name each other custom resource whose pod template
          is not checked, also in ``unchecked_templates``.
        - manifest, kubectl-gate - the capacity table and its page have a column for
          each device that pods request, and sums for each kind of node. The page
          names the cluster and the time.
        - manifest, kubectl-gate - the releases that one root of Flux or Argo CD,
          or one helmfile, deploys to one cluster share its nodes and quotas. For
          other releases, the last line says that each was checked alone, and so does
          the new key ``checked_alone``.
        - manifest, kubectl-gate - with a live cluster, a ConfigMap or Secret that
          a pod requires, and that is neither in the manifests nor in the cluster,
          is the new warning ``configuration-missing``. It fails a run with ``fail_on_warnings``.
          The gate keeps only whether the object exists. The reader role needs no
          new right, and gets one note.
        - 'manifest, kubectl-gate, maintenance, upgrade - advice for large inputs
          has a budget, and says if that has cut it: the largest safe batch (``at
          least 25``, and ``batch_is_exact`` in JSON), fixes, the number of nodes
          to add, and the preemptions of ``why``. The verdict is never cut.'
      release_summary: '``quorum.kube`` creates and operates highly available Kubernetes
        clusters on your own hosts. The roles ``keepalived``, ``haproxy`` and ``external_lb``
        give the API servers one address; ``kubeadm``, ``container_runtime`` and ``etcd``
        set up the cluster; ``hosts``, ``ssh_trust`` and ``node_labels`` prepare its
        nodes; and ``backup_repository``, ``host_metrics`` and ``offline_bundle``
        add backups, metrics and an offline installation. The modules ``pod_qos_info``,
        ``eviction_info``, ``affinity_info`` and ``schedule_info`` predict QoS classes,
        evictions, and where affinity rules let pods run. ``manifest`` checks a whole
        release before it applies it, and ``snapshot``, ``node_labels`` and ``endpoint_probe``
        save a cluster''s objects, label its nodes and test its API endpoint. Before
        you update from 0.9.0, follow the upgrade steps below. ``docs/support.md``
        has the commands.'
      security_fixes:
        - addons, kubeconfig, manifest, status - no longer leave the private key of
          the kubeconfig in the controller's temporary directory. Delete the old copies,
          which ``grep -l 'PRIVATE KEY' /tmp/tmp*`` finds.
        - manifest - removes the annotation ``last-applied-configuration`` from a
          Secret that it has taken over, because it kept the old values.
        - manifest, node_labels, schedule_info, snapshot, kubectl-gate - no longer
          print a kubeconfig or a key that is given as text in place of its path.
          If a log has such an error, replace that key or token.
        - node_labels, schedule_info, snapshot - no longer write a ``kubeconfig``
          that is a mapping to the system log. If you have passed one, replace its
          key or token.
    fragments:
      - capacity.yml
      - evidence-and-requirements.yml
      - gate-input-and-speed.yml
      - gpus-and-training-jobs.yml
      - grown-repositories-and-rhel.yml
      - hosts-that-are-down.yml
      - hosts-with-a-past.yml
      - manifest-and-node-labels.yml
      - one-client.yml
      - ordered-scaling.yml
      - owners-files.yml
      - preemption-and-cel.yml
      - python.yml
      - quota.yml
      - quota.yml
      - running-pods.yml
      - services-and-data.yml
      - site-scaled-to-0.yml
      - stored-data-and-defaults.yml
      - stored-objects.yml
      - summary.yml
    release_date: '2027-01-08'
  0.11.0:
    changes:
      breaking_changes:
        - All users - The controller needs ansible-core 2.20 or newer, and Python
          3.12 or newer, because ansible-core 2.19 has reached its end of life. If
          your virtual environment has Python 3.11, delete it, and install again as
          ``docs/install.md`` shows. If you have installed only the collection, update
          ansible-core. The hosts still need only Python 3.9.
        - Cluster operators, before you run ``site`` - Expect an update to containerd
          2.4.4 and etcd 3.6.18, one node at a time. To keep your versions, set ``container_runtime_version``
          and ``etcd_version`` in the inventory.
        - Cluster operators, before you run ``site`` - If a registry redirects from
          HTTPS to HTTP, or from one range of non-public addresses to another, such
          as from a private address to 100.64.0.0/10, follow "A registry that redirects"
          in ``docs/mirrors.md``. containerd 2.4.4 refuses these redirects. That affects
          Alibaba Cloud's Enterprise registry inside a VPC.
        - Cluster operators, before you run ``site`` - If a variable of the collection
          has one value in the inventory, and another in ``group_vars`` or ``host_vars``
          beside your own playbook, keep only one value, in the inventory. Each playbook
          now stops at such a conflict. It used to ignore the value beside your playbook.
        - 'Cluster operators, before you run ``site`` - If the ``ansible_connection``
          of a host of the cluster is not ``ssh``, but for example ``local``, set
          ``ansible_connection: ssh`` for the other hosts, for example in ``group_vars/all``.
          With ansible-core 2.21 or newer, each playbook now refuses such an inventory
          until you set the variable, because some tasks could run on the wrong machine.'
        - Cluster operators, before you run ``site`` - If you have your own ``imageRepository``
          and Kubernetes 1.34 or newer, provide the image of metrics-server 0.9.2.
          ``site`` updates metrics-server to that version.
        - Cluster operators, before you run ``site`` - If you use a public mirror,
          set the checksum of containerd 2.4.4 in ``container_runtime_checksums``.
          The collection has no checksum for that version, so the run otherwise warns.
        - Cluster operators, before you run ``site`` - If you use an offline bundle,
          run ``bundle`` again. The bundle needs the new versions of Kubernetes, containerd,
          etcd, metrics-server and the add-ons.
        - Cluster operators, before you run ``site`` - If you use the add-on ``calico``
          with Kubernetes 1.35 or newer, read Calico's upgrade notes for 3.33. The
          next run installs Calico 3.33.1, which has other images, and limits the
          size of Calico's own policies. Older clusters get 3.32.4.
        - Cluster operators, before you run ``site`` - If your inventory does not
          set ``kube_version``, run ``upgrade``, or set ``kube_version`` to the old
          default, ``1.37.2``. The default is now 1.37.4, because the scheduler of
          1.37.2 can crash.
        - Cluster operators, before you run ``upgrade`` - If a hook must run before
          an API server restarts, run the tasks of that hook yourself, before you
          run ``upgrade``. The hooks of a control plane node now run only around its
          drain, once for each version. They no longer run around the restart of its
          static pods.
        - Cluster operators, for backups - With a repository, ``backup`` now also
          uploads the backup of the cluster and the data of the volumes to the repository.
          It waits for the uploads. If a script runs ``backup``, allow it enough time.
          ``backup`` fails if a volume is not saved, so list each PersistentVolumeClaim
          that you do not need, or that you save yourself, in ``kube_volume_backup_exclude``.
        - Cluster operators, for restores - If a volume cannot be restored, ``restore``
          does all its other work, and then fails. ``restore --check`` fails, too.
          To accept the loss of a volume, list its PersistentVolumeClaim in ``kube_volume_backup_exclude``.
        - Gate users, CEL rules - Install the CEL library with ``pip install ".[cel]"``
          in your clone, or add ``--dry-run=server``. The library needs Python 3.14
          or older. If the gate skips a CEL rule because the CEL library is missing,
          the check is now ``incomplete``, with the exit code 3. ``manifest`` with
          ``state=present``, and the add-ons, only warn, and still apply the manifests.
        - 'Gate users, CI - If you have copied the GitLab template, copy it again,
          so that it installs the library for CEL rules. If pre-commit runs with Python
          3.15, add ``language_version: python3.14`` to the hook.'
        - Gate users, custom resources - If the gate cannot check the pods of a custom
          resource, a check against a cluster is now ``incomplete``. Pass ``--pod-template-paths``,
          or list the kind in ``unchecked_kinds``, in your policy or in ``.kubectl-gate.yaml``.
          The report shows what to write. ``manifest`` with ``state=present``, and
          the add-ons, only warn, and still apply the manifests.
        - Gate users, macOS - If you reach the API server through a proxy, set ``https_proxy``.
          Like kubectl, the gate and the playbooks no longer read the proxy from the
          system settings.
        - Gate users, new errors - A HorizontalPodAutoscaler gets an error if its
          ``minReplicas`` exceeds a quota or the capacity of the nodes, even if its
          workload is only in the cluster. Lower ``minReplicas``, raise the quota,
          or add nodes.
        - Gate users, new errors - A Pod without a controller gets the error ``quota-exceeded``
          if its ResourceQuota has no room at the moment of the apply. Old pods that
          have not stopped yet still count at that moment. Raise the quota, or create
          the Pod in a later step.
        - Gate users, new errors - A pod of another scheduler, such as Volcano, is
          rejected if it is larger than each node, and no autoscaler can add a larger
          node. Lower its requests, or add a larger node.
        - Gate users, new errors - In a custom resource that describes a job, such
          as a PyTorchJob, each count must be an integer. For example, ``replicas``
          in quotes is an error. Write the count as an integer. The gate used to assume
          the default count.
        - 'Gate users, new errors - The finding ``preempts`` is now an error if the
          preempted pod cannot be replaced, or if the preemption makes its Job fail.
          Add capacity. If the pod is meant to be preempted, give it a PriorityClass
          with a negative value. To keep the warning, add ``findings: {preempts: warning}``
          to your policy.'
        - Gate users, new errors - With a live cluster, the gate reports an error
          if a pod needs a key, and that key is missing from the ConfigMap or Secret
          in the cluster. It also reports a change of an immutable ConfigMap or Secret.
          Correct your manifests. The gate does not keep the values that it reads.
        - Gate users, new errors - ``--drain`` reports ``drain-loses-pod`` if a ResourceQuota
          would reject the replacement of an evicted pod. Raise the quota before the
          drain. Simulated node failures count the quotas, too. The replacement has
          the workload's current template, and the current defaults of the LimitRanges.
        - 'Gate users, node failures - After some node failures, the pods fit on the
          other nodes only if they are scheduled in a certain order. The gate marks
          that failure as ``tight``. Such a failure now always has ``survives: false``
          and the warning ``loss-not-survived``, and it violates the policy requirement
          ``survive_node_loss``. Add capacity, or waive the finding. Before, the result
          depended on the names of the workloads.'
        - Gate users, permissions - If you have written your own role for the gate,
          allow it to list HorizontalPodAutoscalers. The capacity table of ``--survive``,
          and ``--drain-remove``, now read them. The role in ``examples/gate/reader-role.yml``
          already allows that.
        - Gate users, planned nodes - A planned node does not exist yet, and you describe
          it in a second ``--snapshot``. If you have subtracted the requests of DaemonSets
          from its ``allocatable``, undo that. The gate now places the pods of DaemonSets
          on each node that has no pods. If a release then no longer fits, plan larger
          nodes, or more nodes.
        - Gate users, snapshots - Save your snapshots again. Older snapshots still
          open, but they do not show whether a pod writes to a ``hostPath`` below
          ``/etc``, or whether an error has cut the file short.
        - Gate users, templates - The gate refuses a ``.j2`` file in ``-f`` or ``src``,
          because it would read the file without rendering it. Pass the file in the
          option ``template`` of ``manifest``. If the file is a plain manifest, rename
          it.
        - Gate users, webhooks - With a server-side dry run, your policy now checks
          the pod that the API server returns. So its rules also see the containers,
          requests and images that a webhook adds or changes. Before you update a
          pipeline, try the new version with ``--dry-run=server``, or run ``manifest``
          with ``--check``. If an injected container violates a rule, configure its
          webhook, or narrow the rule.
        - Playbook authors, ``manifest`` - If you read ``eviction``, ``objects``,
          ``placements``, ``pods``, ``rollouts`` or ``survival`` after a failed task,
          list them in ``return_values``. A failed task no longer returns them by
          default, because Ansible prints them.
        - Playbook authors, ``manifest`` - With ``state=gated``, the task now checks
          against the cluster that the ``environment`` of the task or play names.
          The task fails if the ``module_defaults`` of ``kubernetes.core`` are the
          only place that sets the cluster. Set ``kubeconfig`` in the task to check
          against that cluster, or set ``live=false`` to keep the check offline.
        - Playbook authors, ``schedule_info`` - To ask whether a second copy of a
          running workload fits, give the copy another name. A workload that already
          runs is now checked as an update, so its pods count only once.
      bugfixes:
        - container_runtime - on RHEL 10 and its relatives, installs ``kernel-modules-extra``
          for each newer installed kernel, too, so that ``br_netfilter`` exists after
          the next boot.
        - gate - ``why`` and the playbook ``status`` no longer expect a certificate
          for a host name that ends in ``.invalid``.
        - gate - ``why`` no longer advises a ``maxUnavailable`` or a number of replicas
          with which the rollout would still hang. That advice could stop a ready
          pod.
        - gate - ``why`` no longer reports the pods of a training job that share a
          node.
        - gate - a dry run stops calling a webhook after its second timeout. It used
          to wait for the timeout once for each object.
        - gate - a fix names the object that you must edit, such as the owner that
          would recreate a pod, or the Rollout or CronJob instead of its ReplicaSet
          or Job.
        - gate - a fix no longer advises a deleted PersistentVolume, a StorageClass
          without its driver, or an IngressClass that a policy denies. It names all
          fields in which a PersistentVolumeClaim differs from its volume. ``why``
          prefers an IngressClass whose controller it has found.
        - gate - accepts a mount of the volume ``ray-token``, which KubeRay adds with
          ``enableK8sTokenAuth``.
        - gate - an unchanged StatefulSet with a pod on an unreachable node gets a
          warning, and no longer blocks the other workloads of the release. ``manifest``
          does not wait for that StatefulSet.
        - gate - ignores a quota such as ``limits.nvidia.com/gpu``, as Kubernetes
          does. Only ``requests.nvidia.com/gpu`` limits GPUs.
        - gate - in the output of ``kubectl get`` without ``managedFields``, changes
          by hand such as ``kubectl set resources`` now count for the QoS class and
          the nodes.
        - gate - no longer counts a running pod twice if a custom resource owns the
          pod through another object.
        - gate - no longer lets you apply a release whose pods a webhook or an admission
          policy denies. The error ``admission-denied`` quotes the API server, and
          does not need the library for CEL rules.
        - gate - no longer reports an immutable field in a hook that Helm or Argo
          CD deletes before it creates the new hook.
        - gate - refuses a snapshot that an error has cut short, if this version has
          saved the snapshot.
        - gate - simulations free the resources and the quota of a pod that is terminating
          on a healthy node. In a rollout, a waiting pod gets the resources of a stopped
          pod before newer pods do.
        - gate - simulations use a LimitRange of the release instead of the cluster's
          LimitRange of the same name. With a cluster, the simulated rollout decides
          whether a running workload gets ``rollout-exceeds-quota``.
        - gate - the capacity table no longer offers to remove nodes that a HorizontalPodAutoscaler
          needs for its ``maxReplicas``. ``--drain-remove`` warns about such nodes.
        - gate - the explanation of a Pending pod no longer starts with nodes that
          would be too small even if they were empty.
        - gate - the fix for ``pods-not-checked`` starts with ``--pod-template-paths``
          if the custom resource has a pod template. It has the paths of all objects
          of that kind, and not only of the first object.
        - gate - the fix for a PodDisruptionBudget advises ``unhealthyPodEvictionPolicy``
          if an unready pod blocks a drain; so do the playbooks. It advises ``maxUnavailable``
          only if that helps, and says which field the new field replaces.
        - gate - the fix for an uneven spread after a rollout is ``matchLabelKeys``.
          It used to be the topology spread constraint that the manifest already had.
        - gate - treats ``$NAME`` as a placeholder, like ``${NAME}``, except in releases
          in which Flux replaces the variables.
        - gate - treats a writable ``hostPath`` below ``/etc``, such as ``/etc/pihole``,
          as data that stays on its node.
        - gate - warns about a pod that stays on an unreachable node because of its
          toleration, and about an ``OnDelete`` StatefulSet that cannot scale because
          of an unready pod.
        - manifest - after an outage of the API server, only the object that was being
          sent is ``unknown``. The objects that were never sent count as skipped.
        - package - the wheel contains the changelog, to which its manual links.
        - playbooks - a drain stops at once at a PodDisruptionBudget with the condition
          ``SyncFailed``, and names that cause instead of "requires 0 of 0 pods".
        - playbooks - after Ctrl-C, a step that was still waiting no longer begins
          later. So a drain that was waiting for a Job or a PodDisruptionBudget neither
          cordons the node nor evicts its pods. This also applies to a step that was
          waiting for another API server, another run, cloud-init or the lock of apt.
        - preflight - on RHEL 10 and its relatives, stops before any change if no
          repository has ``kernel-modules-extra`` for the kernel. It advises an update
          and a reboot.
        - preflight - reports a host's Python 3.7 or 3.8 as too old, instead of reporting
          a failed login.
        - rebalance - after Ctrl-C, only the step that has begun finishes. The moves
          used to continue for five minutes.
        - reset - removes the directory ``pods-api``, which the kubelet creates from
          1.37 on. That directory no longer blocks a move to ``kube_data_dir``.
        - schedule_info - ``survive`` and ``rollout`` count the ResourceQuotas.
        - status - no longer advises ``volume_restore`` for a volume that cannot be
          in any repository.
      minor_changes:
        - backup - shows the age of each volume's backup.
        - backup_verify - tests that the keys in a backup decrypt its Secrets.
        - gate - ``blocks-running-workloads`` also reports the pods that would not
          fit in a quota or on a node with the new defaults of a LimitRange.
        - gate - ``loss-not-survived`` explains its cause in plain words. ``-v`` and
          the JSON report still have the scheduler's message.
        - gate - ``why`` finds more causes. It shows a pod that holds capacity but
          uses little of its requested memory, and two training jobs that block each
          other. It also explains the error ``destination policy`` of containerd 2.4.4.
          A plan that adds nodes adds enough for all Pending pods of the workload.
        - gate - a release that fits only after a running Job has ended gets the new
          warning ``waits-for-job`` instead of an error.
        - gate - a server-side dry run, as in ``manifest`` and the add-ons, also sends
          one pod of each workload. The gate checks the QoS class, the nodes, the
          rollout and the quotas with the pod that the API server returns. The note
          ``pod-changed`` names what admission has changed. The note ``not-asked``
          says why a pod was not sent, for example because you may not create pods.
        - gate - checks more pods of operators. It knows RayService, and recognizes
          a custom resource without a pod template, such as a TrainJob, by its requests
          or limits. It also checks the pod templates of jobs against the admission
          policies for pods, and names the webhooks that match them.
        - gate - reports a rejected release sooner in a large cluster, because it
          tries fewer fixes. On a terminal, it shows its progress when the simulations
          take more than two seconds.
        - gate - the GitHub action, the GitLab template, the pre-commit hook, the
          execution environment and the standard installation include the library
          for CEL rules.
        - gate - the capacity table is easier to read. Each row groups the workloads
          by what happens to them, the worst first, and the last column is now ``removable?``.
          The summary describes the worst single failure, and says why no further
          node can be removed; the JSON report has that reason in ``refusal``. The
          HTML report starts with the nodes at risk.
        - gate - the capacity table of ``--survive`` is much faster for clusters with
          spread constraints and affinity. In a large cluster, add ``-v`` to check
          the removal of every node.
        - gate - the fix for the QoS class Guaranteed says how much more all replicas
          would reserve. It also offers to lower the limits instead, and names the
          risk of that. The gate omits a fix that would cause another error, and names
          containers instead of field paths.
        - gate - the last line says what was not checked, such as the scheduling without
          a cluster, and names the webhooks that were not called.
        - gate - the new warning ``separates-pods`` reports a rollout that leaves
          a pod without the pods that its affinity requires. The fix shows which workload
          to restart.
        - manifest - ``values`` also takes mappings. If you pass an option of ``kubernetes.core.helm``,
          the error says what to write instead.
        - manifest - the new option ``template`` takes Jinja templates, in the same
          forms as ``kubernetes.core.k8s``. Each finding names its template. ``docs/guides/gate-in-playbooks.md``
          has recipes.
        - manifest - warns once if a check in a loop has a cluster or a report, because
          each item is checked alone.
        - node_labels - warns if a new label or taint would move a pod away from its
          data in a ``hostPath``.
        - playbooks - a drain names its node, and the Job, the PodDisruptionBudget
          or the workload that it waits for. The plan has one line for each pod that
          is down during the drain.
        - pod_qos_info - returns ``to_guaranteed_reserves`` and ``to_guaranteed_by_limits``.
        - restore, volume_restore - the plan tests the login of each node to an ``sftp:``
          repository.
        - site - the plan says whether a service of the collection is stopped, has
          an outdated program, or has other settings.
        - upgrade - drains a control plane node only once for each version, for its
          new kubelet. The node's pods keep running while its static pods are upgraded.
      release_summary: The gate now says what it has not checked, checks pods as your
        webhooks change them, and counts ResourceQuotas in drains and node failures.
        ``manifest`` takes Jinja templates. ``backup`` also sends the volumes to their
        repositories, and ``upgrade`` drains each control plane node only once for
        each version. The default versions are Kubernetes 1.37.4, containerd 2.4.4
        and etcd 3.6.18, and the controller needs ansible-core 2.20 or newer. Before
        you update from 0.10.0, follow the upgrade steps below; ``docs/support.md``
        has the commands for the update. Each step begins with who must act. Cluster
        operators run playbooks such as ``site``, and playbook authors use the modules
        in their own tasks. Gate users run the gate, which checks manifests in the
        command ``kubectl-gate``, in the module ``manifest`` and for the add-ons.
      security_fixes:
        - addons - ``local-path`` is 0.0.39, which has newer libraries.
        - container_runtime - the default containerd is 2.4.4. It fixes three CVEs,
          and an AppArmor fault that crashes PostgreSQL on Ubuntu 26.04.
        - etcd - the default version is 3.6.18. It fixes a bypass of RBAC, and two
          missing fsyncs.
        - manifest - with ansible-core 2.22, the findings in report files no longer
          show the values of vaults.
        - manifest, preflight - an error about a wrong type no longer quotes a mapping,
          a list or the text of a file, which can contain passwords. It names the
          type instead.
        - node_labels, schedule_info, snapshot - ``-vvv`` no longer shows the password
          of ``proxy``, or the ``env`` and ``args`` of an inline kubeconfig's ``exec``.
          ``invocation`` now omits the options for cluster access.
        - node_labels, schedule_info, snapshot - with ansible-core 2.22, the output
          masks the credentials of an inline ``kubeconfig`` wherever they appear in
          a result.
    fragments:
      - 0.11.0.yml
      - mask.yml
    release_date: '2027-01-10'
  0.9.0:
    changes:
      known_issues:
        - It has run only on Debian 11 to 13 on amd64, as containers and one emulated
          VM on one machine, with at most 25 nodes. It has not run on a real cloud,
          on Ubuntu or on RHEL. ``docs/support.md`` has the details.
        - Kubernetes 1.38 has run only as 1.38.0-rc.0.
        - No playbook rotates the cluster CA, or adds a second IP family to a running
          cluster.
        - No test has contacted the public download servers or mirrors. The pinned
          checksums and image digests come from public repositories.
        - Of all volumes, only those of the add-on ``local-path`` are saved, and only
          in a restic repository.
        - The gate differs from Kubernetes where ``docs/gate_coverage.md`` says so,
          and ``docs/threat_model.md`` lists what the defaults do not protect against.
      major_changes:
        - Check manifests - ``kubectl-gate`` predicts what Kubernetes 1.28 to 1.38
          does with them, without a cluster. It finds invalid objects, QoS classes,
          Pending pods, stuck rollouts and harmful settings. ``kubectl gate why``
          explains a running cluster.
        - Create a cluster - the playbook ``site`` turns blank Linux hosts into a
          highly available kubeadm cluster, with Kubernetes 1.33 to 1.38, by default
          1.37.2. The API endpoint is a virtual IP, a provider's load balancer, or
          a single VM. To change a setting, edit the inventory and run it again.
        - Find a fault - ``preflight`` checks the inventory and the hosts before anything
          changes. ``status`` shows what is broken and how to fix it, also while hosts
          or the API are down.
        - Operate a cluster - playbooks upgrade Kubernetes, add and remove nodes,
          update and reboot hosts, and renew certificates, even expired ones. They
          rehearse each drain first, and you can repeat an interrupted run.
        - Recover a cluster - ``backup`` saves it in one encrypted file, or on a schedule
          in a restic repository. ``restore`` rebuilds it on blank hosts, also with
          other addresses. It and ``volume_restore`` also restore the volumes that
          the nodes have sent.
        - Take over a cluster - ``discover`` and ``adopt`` manage an existing kubeadm
          cluster from Kubernetes 1.29 on, without a restart. ``unmanage`` leaves
          it to kubeadm again.
      minor_changes:
        - Cluster - each node has ``crictl``, configured for its containerd.
        - Cluster - encrypts Secrets, writes an audit log, and enforces the Pod Security
          level ``baseline``. People log in with OIDC or a short-lived kubeconfig.
        - Cluster - has a pod network that enforces NetworkPolicy, with IPv4, IPv6
          or both, and has CoreDNS and metrics-server.
        - Cluster - installs ``local-path``, ``traefik``, ``metallb`` and ``calico``
          by their names in ``kube_addons``, without Helm or kustomize, also through
          mirrors and from an offline bundle. ``calico`` has never been run.
        - Cluster - installs your manifests, kustomizations and Helm charts from ``kube_addons``,
          after they have passed the gate.
        - Cluster - runs etcd as a systemd service or stacked, with a verified snapshot
          every six hours.
        - Cluster - with the value ``acme_email``, ``traefik`` gets and renews the
          certificates of your sites, and runs on one node. It has been run with the
          test server ``pebble``, but not with Let's Encrypt.
        - Gate - ``kubectl gate why`` follows a request from the Ingress to the container's
          log, quotes the recorded cause, and names the fix. A snapshot keeps the
          cluster's messages with ``--with-messages``.
        - Gate - builds Helm charts, kustomizations, helmfiles, and the releases of
          Flux and Argo CD. A finding points to the line to edit. Beside Flux or Argo
          CD, it checks what they deploy. Without a sandbox, as on macOS, add ``--trust-repository``.
        - Gate - runs in CI as a pre-commit hook, a GitHub Action or a GitLab job,
          and in a play as ``quorum.kube.manifest``. It writes text, JSON, HTML, SARIF
          and JUnit.
        - Gate - simulates updates, drains, node autoscalers, and the loss of nodes
          or zones, on a cluster snapshot or a live cluster.
        - Gate - validates custom resources, evaluates CEL rules and admission policies,
          and enforces your own policy.
        - Hosts - can be behind a bastion, and can have ufw, firewalld, Docker or
          a data disk.
        - Hosts - download from upstream, from mirrors or through a proxy, or install
          from an offline bundle. In mainland China, set ``kube_mirrors`` to ``[daocloud,
          daocloud-workloads]``.
        - Operation - ``kube_expose_metrics`` opens the metrics of the control plane,
          certificates and backups to Prometheus.
        - Operation - ``kube_hooks`` runs your own tasks around each drain, and ``rebalance``
          spreads replicas and makes room for Pending pods.
        - Operation - the inventory declares the labels, annotations and taints of
          the nodes.
      release_summary: The first release. ``quorum.kube`` creates and operates highly
        available Kubernetes clusters on your own hosts, and predicts what Kubernetes
        does with your manifests. It needs ansible-core 2.19 or newer, and its guides
        are in English and Simplified Chinese. ``docs/support.md`` says what this
        version promises, and what 1.0.0 waits for.
    release_date: '2026-12-31'
