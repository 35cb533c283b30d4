---
breaking_changes:
  - ssh_trust - by default only control plane nodes log in to other hosts, with ``restrict,pty`` and ``from=``. The next
    run removes the keys of workers. If you use the role directly, set ``control_plane`` in ``ssh_trust_hosts``.
security_fixes:
  - etcd, kubeadm - Git and the collection tarball ignore the etcd CA, the snapshots and the admin kubeconfig.
  - etcd_remove - delete the keys of a removed member, also if you select it by ID or peer URL.
minor_changes:
  - site - set up etcd backups, also for a stacked etcd. Scheduled backups need a bounded amount of memory.
  - status - show the etcd members, a lost quorum, alarms, the age of the last good backup, and failing backups.
  - etcd - set ``OOMScoreAdjust=-998`` and hold the packages. The next run restarts the members one at a time.
bugfixes:
  - etcd - a member that was removed while its host was down joins again. A failed start shows its cause.
  - etcd - ``etcd_extra_flags`` accepts quotes, backslashes, lists and mappings.
  - etcd_rotate_ca - an interrupted run no longer leaves an API server stopped.
  - preflight - report a control plane that an interrupted restore has left stopped.
  - preflight - require a root login only on hosts to which another host logs in.
