---
minor_changes:
  - playbooks - ``kube_batch`` sets how many worker nodes change at once in every rolling change.
    containerd used to change on 25% of them; the
    default is now one.
  - status - above 20 hosts, it prints counts, and only the hosts that a problem or warning names.
  - examples - their ``ansible.cfg`` hides tasks without changes. The callback ``concise`` still shows messages, warnings and slow tasks.
  - site - it shows a plan, and skips each role on the hosts where it has no work.
  - site - with ``--limit``, it updates ``/etc/hosts``, the SSH keys and the routes on the other hosts in parallel.
    ``kube_update_excluded_hosts`` replaces ``hosts_update_excluded_hosts`` and ``kubeadm_update_excluded_hosts``.
  - container_runtime - above 128 hosts, it enlarges the neighbor table.
  - preflight - it warns when the nodes use 80 % of ``kube_pod_subnet``.
  - ssh_trust - a worker gets only the keys of the hosts that log in to it. Above 20 hosts, a count replaces the table of logins.
  - site - the controller's work for a worker hardly grows with the number of hosts; ``make bench NAME=scale`` measures it on simulated hosts.
bugfixes:
  - site - it reports and restores a lost CNI configuration, lost routes and rules of the pod network, and a lost filter of VRRP packets.
  - preflight - it no longer fails if a host has more than 1,024 ports to probe.
  - ssh_trust - check mode no longer fails if others can read the private key.
