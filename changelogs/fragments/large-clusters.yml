---
minor_changes:
  - playbooks - ``kube_batch`` sets how many worker nodes change at once in every rolling change. containerd used to change on 25% of them; the default is now one.
  - status - above 20 hosts, it prints counts, and only the hosts that a problem or warning names.
  - examples - their ``ansible.cfg`` hides skipped tasks.
bugfixes:
  - preflight - it no longer fails if a host has more than 1,024 ports to probe.
