---
breaking_changes:
  - >-
    playbooks - a run stops if ``group_vars`` or ``host_vars`` beside your own playbook give a variable of the collection
    another value than the inventory. The run used to ignore that value. Keep the value that you want in the inventory,
    and delete the other one.
  - >-
    upgrade - the hooks of a control plane node run once for each version, around its only drain. They no longer run
    around the restart of its static pods. If a hook must run before an API server restarts, run its tasks before the upgrade.
minor_changes:
  - >-
    upgrade - a control plane node is drained once for each version, for its new kubelet. Its pods keep running while its
    static pods are upgraded.
  - >-
    playbooks - a drain names its node. Before it waits, it names the Job, the PodDisruptionBudget or the workload that it waits for.
  - playbooks - a plan has one line for a pod that is down while its node is drained.
  - site - the plan says whether a service of the collection is stopped, has an outdated program, or has other settings.
bugfixes:
  - >-
    playbooks - after Ctrl-C, a drain that was waiting for a Job or a PodDisruptionBudget no longer cordons the node or
    evicts its pods later. The same holds for a step that was waiting for another API server, for another run, for
    cloud-init or for the lock of apt.
  - rebalance - after Ctrl-C, only the step that has begun finishes. The moves used to go on for five minutes.
