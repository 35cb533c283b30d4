---
breaking_changes:
  - >-
    schedule_info - a workload that already runs is now checked as an update, so its pods count only once. To ask
    whether a second copy fits beside the running workload, give the copy another name.
  - >-
    manifest - with `state: gated`, the gate now checks against the cluster that the `environment` of the task or play
    names. If only the `module_defaults` of kubernetes.core name a cluster, the task fails. Set `kubeconfig` in the task
    to check against that cluster, or `live: false` to keep the check offline.
  - >-
    manifest - a failed task no longer returns `eviction`, `objects`, `placements`, `pods`, `rollouts` and `survival`
    by default, because Ansible prints them. If you read them after a failure, list them in `return_values`.
  - >-
    gate - a `.j2` file in `-f` or `src` is refused, because the gate would read the file without rendering it. Pass
    the file in the option `template` of `manifest`. If it is a plain manifest, rename it.
minor_changes:
  - >-
    manifest - the new option `template` takes Jinja templates, in the forms of `kubernetes.core.k8s`. Each finding
    names its template. The new guide "Add the gate to your playbooks" has recipes.
  - >-
    manifest - `values` also takes mappings. For an option of `kubernetes.core.helm`, the error says what to write
    instead.
  - >-
    manifest - a check in a loop gets one warning if it has a cluster or a report, because each item is checked alone.
security_fixes:
  - >-
    manifest - with ansible-core 2.22, the findings in report files no longer show the values of vaults.
  - >-
    node_labels, schedule_info, snapshot - `invocation` no longer has the options for cluster access. With `-vvv`, it
    showed the `env` and `args` of an inline kubeconfig's `exec`, and the password of `proxy`.
  - >-
    manifest, preflight - an error about a wrong type names the type. It no longer quotes a mapping, a list or the text
    of a file, which can contain passwords.
bugfixes:
  - >-
    manifest - after an outage of the API server, only the object whose request was in flight is `unknown`. The objects
    that were never sent count as skipped.
