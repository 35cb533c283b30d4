#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `manifest`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: manifest
short_description: Check Kubernetes manifests, and apply them if there are no errors
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Checks all manifests together for validity, QoS class, scheduling, relations between objects, and a policy.
  - With O(state=gated), also searches O(src) for Helm charts, kustomizations, and the releases that Flux or Argo CD
    declare. The module checks each of these releases.
  - To apply, runs a server-side dry run, applies server-side in dependency order, and waits for the rollout.
  - If a check or the dry run finds an error, the task fails and changes nothing.
options:
  state:
    description:
      - V(gated) only checks the manifests.
      - V(present) checks the manifests against the live cluster, or against O(snapshot), and applies them. If this
        module has applied a field, and you delete that field from the manifest, the field is removed from the object.
        The task fails if a manifest is a Helm hook that runs only for a deletion or a rollback.
      - V(absent) deletes the objects in reverse order. The manifests must be readable, but need not pass the checks.
        The task fails if deleting a Namespace or CRD would also delete a PersistentVolumeClaim that is not in the
        manifests.
    type: str
    choices: [absent, gated, present]
    required: true
  definition:
    aliases: [resource_definition]
  template:
    description:
      - Jinja templates of manifests, as in M(kubernetes.core.k8s). Takes a path, a mapping, or a list of both.
      - The lookup P(ansible.builtin.template#lookup) finds and renders each file, with the variables of the task.
      - A mapping has C(path), and any of C(variable_start_string), C(variable_end_string), C(block_start_string),
        C(block_end_string), C(comment_start_string), C(comment_end_string), C(trim_blocks), C(lstrip_blocks) and
        C(newline_sequence).
      - A finding names its template, and the number of its line in the rendered text. No report quotes that line.
      - An error about an invalid value quotes the value only if the template's file has it, or if it is very short.
    type: raw
    version_added: 0.11.0
  policy:
    description: Path of a policy file, or its content.
    type: raw
  policy_test:
    description: Whether to run the test cases of O(policy). A failed case is an error.
    type: bool
    default: false
  report:
    description:
      - Reports to write on the controller, even if the task fails. Each is a path, or has C(format) and C(path).
      - The default format follows the suffix, V(html), V(json), V(junit) (C(.xml)), V(sarif) or V(text) (C(.txt)).
      - The formats V(codequality) (GitLab) and V(github) (annotations) have no suffix.
    type: list
    elements: raw
    default: []
  return_values:
    description:
      - Which of the large return values to return. All other values are always returned. Reports contain all values.
      - With thousands of objects, Ansible needs seconds to copy these values, so list only the values that you use.
      - Ansible prints all values of a failed task. So if you do not set this option, a failed task returns
        V(findings), but none of the other large values.
    type: list
    elements: str
    choices: [eviction, findings, objects, placements, pods, rollouts, survival]
    default: [eviction, findings, objects, placements, pods, rollouts, survival]
  kustomize:
    description:
      - Whether a kustomization may read bases outside O(src). The bases can then be anywhere in the Git checkout that
        contains the kustomization.
      - Required to apply or delete a kustomization. C(kustomize) or C(kubectl) then runs without a sandbox, and
        downloads remote bases with your credentials.
    type: bool
    default: false
  fetch:
    description:
      - Whether to download remote charts, bases and Git sources if they are not in O(chart_cache). The module downloads
        them with C(helm) and C(git). Requires O(state=gated).
      - The downloads use the proxy variables and the logins of the controller's environment. The programs that render
        the manifests get neither these variables nor these logins.
    type: bool
    default: false
  allowed_hosts:
    description:
      - The only hosts from which to download, also after a redirect, such as V(ghcr.io), V(*.example.com) or
        V(example.com:5000).
      - By default, all hosts are allowed. Set this option if you check files that you do not trust.
    type: list
    elements: str
    default: []
  mirrors:
    description:
      - Mirrors for the downloads. Each key is a host, or a host and the start of a path. Each value is the URL from
        which to download instead.
      - You do not need to list a mirror in O(allowed_hosts).
    type: dict
    default: {}
  chart_cache:
    description:
      - Directory on the controller for remote sources. The default is C(kubectl-gate) in C($XDG_CACHE_HOME) or
        C(~/.cache).
      - A chart that you put there, as a directory or as an archive such as C(web-1.2.0.tgz), is found by its name and
        version.
    type: path
  crds:
    description:
      - Files or directories with CRDs that another release installs. The gate checks your custom resources against
        these CRDs, but does not apply the CRDs.
      - CEL rules and admission policies need the library C(cel-expr-python) on the controller.
    type: list
    elements: path
    default: []
  dry_run:
    description:
      - With V(server) and O(state=gated), also send the objects to the live cluster in a server-side dry run.
      - The other states always start with a server-side dry run.
    type: str
    choices: [none, server]
    default: none
  server_side:
    description:
      - Whether you deploy with C(kubectl apply --server-side). The gate then checks for conflicts between field
        managers, and does not check the limit of 256 KiB for the annotation in which kubectl saves each object.
      - Requires O(state=gated). O(state=present) always applies server-side.
    type: bool
    default: false
  chart:
    description:
      - Directory or archive of a Helm chart. C(helm) renders it for the cluster's version, APIs and O(namespace).
      - Requires O(state=gated), because only Helm can install a chart.
    type: path
  values:
    description:
      - Values of O(chart). Takes a mapping, as M(kubernetes.core.helm) does, or a list of values files and mappings.
      - Later entries win. List the files before the mappings.
    type: raw
    default: []
  set_values:
    description: Values of O(chart) as for C(helm --set), such as V(image.tag=1.2). They win over O(values).
    type: list
    elements: str
    default: []
  release_name:
    description:
      - Name under which O(chart) is installed.
      - Without this option, the gate guesses the name. The guessed name can cause an error, such as an object name that
        is too long. The gate then tries a shorter name. If that name causes no error, the gate reports only a note.
    type: str
  config:
    description:
      - File to use instead of the repository's C(.kubectl-gate.yaml). To check a pull request, for example, pass the
        C(.kubectl-gate.yaml) of its target branch.
      - The paths in that file are relative to the root of the checkout. Requires O(state=gated).
    type: path
  create_namespace:
    description: Whether O(namespace) is created first if neither the cluster nor the manifests have it.
    type: bool
    default: false
  exclude:
    description:
      - Globs of files and directories in O(src) to skip, such as V(tests) or V(clusters/staging).
      - A glob may match anywhere in a path. Only C(**) matches a slash.
    type: list
    elements: str
    default: []
  baseline:
    description: An earlier V(json) report. Its findings move to RV(known_findings), and do not fail the task.
    type: path
  fail_on_warnings:
    description: Whether a warning fails the task like an error, unless it is waived or in the O(baseline).
    type: bool
    default: false
  pod_network:
    description:
      - The pod network of the cluster, which is the value of the inventory variable C(kube_network). If
        C(kube_network_policy) is false, append V(-without-policy).
      - With that suffix, each NetworkPolicy gets a warning that it has no effect.
    type: str
    choices: [none, routed, routed-without-policy, vxlan, vxlan-without-policy]
  service_subnet:
    description:
      - The Service subnet of the cluster, which is the value of the inventory variable C(kube_service_subnet). For a
        dual-stack cluster, separate the IPv4 CIDR and the IPv6 CIDR with a comma.
      - A Service that requires another IP family is an error.
      - If the cluster has a default ServiceCIDR, the gate uses that object instead of this option.
    type: str
  node_memory:
    description: Memory of a node, as a quantity. Required to compute C(oom_score_adj).
    type: str
  node_swap:
    description: Swap space of a node, as a quantity, if the kubelet lets pods swap.
    type: str
  mode:
    description: V(sequence) places all replicas one after another. V(each) checks every pod on its own.
    type: str
    choices: [each, sequence]
    default: sequence
  scores:
    description: Whether to return the scores of the feasible nodes.
    type: bool
    default: false
  survive:
    description:
      - Number of failure domains that fail at once in a simulation. A failure domain is one node, unless you set
        O(survive_key). If pods then no longer fit, the gate warns.
      - Without manifests, the module returns the RV(capacity) of the cluster.
    type: int
  survive_key:
    description: Node label that defines a failure domain, such as V(topology.kubernetes.io/zone).
    type: str
    default: kubernetes.io/hostname
  drain:
    description:
      - Nodes to drain in a simulation, in this order. The simulation ignores the manifests, so they are optional.
      - A drain that hangs or loses a pod is an error. Requires O(state=gated), and a cluster or snapshot with pods.
    type: list
    elements: str
    default: []
  drain_batch:
    description: Number of nodes of O(drain) that are drained at once.
    type: int
    default: 1
  drain_remove:
    description: Whether the nodes of O(drain) are removed. Otherwise, each batch is uncordoned before the next.
    type: bool
    default: false
  rollout:
    description:
      - Whether to simulate the next rollout of workloads that do not run yet. A stuck rollout is an error.
      - The rollouts of running workloads are always simulated.
    type: bool
    default: false
  wait:
    description: Whether to wait for the rollout or, with O(state=absent), for the deletion.
    type: bool
    default: true
  wait_sleep:
    description: Seconds between two status checks.
    type: int
    default: 2
  wait_timeout:
    description: Seconds to wait for the rollout or, with O(state=absent), for each object.
    type: int
    default: 300
  delete_options:
    description: Options of a deletion, as in M(kubernetes.core.k8s).
    type: dict
    suboptions:
      gracePeriodSeconds: {type: int, description: Seconds until the deletion.}
      preconditions: {type: dict, description: The required C(resourceVersion) or C(uid).}
      propagationPolicy:
        description: What happens to dependents, such as the pods of a Job. As in kubectl, the default is V(Background).
        type: str
        choices: [Background, Foreground, Orphan]
  server_side_apply:
    description: Settings of the server-side apply. With O(state=gated), the gate assumes that you apply with them.
    type: dict
    suboptions:
      field_manager:
        description:
          - Name of the field manager. The default is V(quorum.kube.manifest), or V(kubectl) with O(server_side).
          - Releases that share an object need different names, or each removes the fields of the other.
        type: str
      force_conflicts:
        description:
          - Whether to overwrite a field that another field manager owns. With V(true), the apply reverts a change that
            was made by hand. With V(false), such a conflict is an error.
          - The default is V(true), or V(false) with O(server_side).
        type: bool
notes:
  - Runs on the controller. To apply, use C(hosts=localhost), or C(delegate_to=localhost).
  - The task's C(environment) can select the cluster, with E(K8S_AUTH_KUBECONFIG) or E(KUBECONFIG). If the play has
    C(become), or C(module_defaults) that name a cluster for kubernetes.core, the task must name its cluster.
  - With O(state=gated), the gate connects to a cluster that the task's C(environment) names, as it does with
    O(kubeconfig). The variables of your shell alone never cause a connection. O(live=false) checks without any cluster.
  - As in M(ansible.builtin.copy), a relative input comes from the role's C(files), or from the playbook's directory.
    O(report) and O(chart_cache) are relative to the playbook's directory.
  - To apply, you need the verbs C(get), C(list), C(patch) and C(create) on the objects.
  - The dry run sends all objects. The task reports a change if the apply changes an object in the cluster. Another
    order of a list counts as a change.
  - O(kubernetes_version) defaults to the version of the cluster or snapshot.
  - If the Kubernetes version is newer than the gate knows, the gate warns, and uses the rules of the newest version.
  - O(survive), O(rollout) and O(scores) require a cluster or snapshot.
  - A workload that already runs is checked as an update. Its old pods count until the rollout replaces them.
  - The dry run also sends one pod of each workload, if you may create pods. The checks use the pod that it returns.
  - If an object's namespace does not exist yet, the dry run tests the object in the namespace V(default). If the
    object needs another new object, such as a CRD, the dry run cannot test it, and you get the note V(not-asked).
  - During the apply, the API server may not yet see a new object, such as a CRD, that another object needs. The module
    then sends the other object up to ten times, and you get the note V(seen-late).
  - If an object is rejected despite the dry run, the module stops after the current stage. See RV(applied).
  - Each item of a C(loop) is checked alone. With O(state=gated), the task warns about that if it has a cluster or
    writes a report.
  - The data of Secrets is never shown.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.manifests
  - quorum.kube.snapshot
  - quorum.kube.cluster_access
attributes:
  check_mode:
    support: full
    details: Stops after the server-side dry run.
seealso:
  - module: kubernetes.core.k8s
  - module: quorum.kube.affinity_info
  - module: quorum.kube.pod_qos_info
  - module: quorum.kube.schedule_info
"""

EXAMPLES = r"""
- name: Check a rendered chart against a cluster snapshot
  quorum.kube.manifest:
    src: [rendered]
    snapshot: [cluster.json]
    policy: policy.yml
    state: gated
    report:
      - build/gate.html
      - {format: sarif, path: build/gate.sarif.json}

- name: Check the templates that later tasks apply
  quorum.kube.manifest:
    template: [web.yml.j2, db.yml.j2]
    namespace: shop
    state: gated
  when: kubeconfig is defined
  environment:
    K8S_AUTH_KUBECONFIG: "{{ kubeconfig }}"

- name: Check the release, apply it, and wait for the rollout
  quorum.kube.manifest:
    src: [manifests]
    kubeconfig: "{{ kubeconfig }}"
    namespace: shop
    state: present
    wait_timeout: 600
  when: kubeconfig is defined
"""

RETURN = r"""
state:
  description: Value of O(state).
  returned: if the options are valid
  type: str
passed:
  description:
    - Whether RV(status) is V(accepted). Otherwise the task fails.
    - With O(state=present), also true if only the gaps V(forbidden), V(cel) or V(pods) make it V(incomplete).
  returned: if the options are valid
  type: bool
status:
  description:
    - V(rejected) if there is an error that is not waived.
    - Otherwise V(incomplete) if a release is not checked, unless C(.kubectl-gate.yaml) allows that, or with RV(gaps).
  returned: if the options are valid
  type: str
  choices: [accepted, incomplete, rejected]
gaps:
  description:
    - The checks that the gate could not make, each with its C(name), C(reason) and C(fix).
    - The name is V(forbidden) for the kinds that you may not list, V(drain), or the ID of your own policy rule.
    - It is V(cel) for CEL rules without their library, and V(pods) for custom resources whose pods are not checked.
  returned: if the options are valid
  type: list
  elements: dict
findings:
  description: All findings, the most severe first.
  returned: if the options are valid and O(return_values) lists it
  type: list
  elements: dict
  contains:
    rule:
      description: Rule ID. Policy rules start with C(policy/).
      type: str
      sample: unschedulable
    severity:
      description: V(error), V(warning) or V(note).
      type: str
    certainty:
      description: V(impossible), V(blocked), V(fragile), V(dead), V(style), or empty.
      type: str
    object:
      description: The object with its C(kind), C(api_version), C(namespace), C(name) and C(source).
      type: dict
    field:
      description: Path of the field, or empty.
      type: str
      sample: spec.template
    message:
      description: The problem, in the words of the API server or scheduler if it comes from them.
      type: str
      sample: "0/2 nodes are available: 2 Insufficient cpu."
    fix:
      description: Suggested fix.
      type: str
      sample: request 2 instead of 3 cpu (1 short)
    waived:
      description: The waiver with its C(reason) and C(until), or null.
      type: dict
    lines:
      description: The C(line) of the field and, with O(report), the surrounding C(text). Null without a file.
      type: dict
    release:
      description: The name in RV(releases), or empty.
      type: str
    source:
      description: The C(file) and C(line) to edit. For a built object, that is its template, patch or base.
        For a file of O(template), C(rendered) is true, and the line is that of the rendered text.
      type: dict
checked_alone:
  description: How many C(releases), and C(groups) of releases of one root, were placed without the pods of the others.
  returned: if several may go to the same cluster
  type: dict
  sample: {releases: 2, groups: 0}
known_findings:
  description: The findings that O(baseline) has, with the keys of RV(findings).
  returned: if the options are valid
  type: list
  elements: dict
releases:
  description: The releases in O(src) and O(chart). Empty if the input is one release of plain manifests.
  returned: if the options are valid
  type: list
  elements: dict
  sample: [{name: overlays/prod, status: accepted, objects: 4, not_checked: ""}]
skipped_files:
  description: The files in the directories of O(src) that are no manifests, or that no release uses.
  returned: if the options are valid
  type: list
  elements: str
skipped_reasons:
  description: The reason for each of RV(skipped_files).
  returned: if the options are valid
  type: dict
  sample: {apps/old.yml: its kustomization does not list it}
summary:
  description: Numbers of findings, pod templates and pods, and the result of O(policy_test).
  returned: if the options are valid
  type: dict
  sample: {errors: 1, warnings: 0, notes: 2, waived: 0, pods: 3, classes: {Guaranteed: 1, Burstable: 2, BestEffort: 0},
           schedulable: {"yes": 3, "no": 1, "unknown": 0, "waiting": 0}}
objects:
  description: As in M(quorum.kube.affinity_info).
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
pods:
  description: As in M(quorum.kube.pod_qos_info). With a cluster, C(running) of C(wanted) pods are predicted to run.
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
placements:
  description: The C(results) of M(quorum.kube.schedule_info). Empty without a cluster or a snapshot.
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
survival:
  description: As in M(quorum.kube.schedule_info).
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
rollouts:
  description: As in M(quorum.kube.schedule_info).
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
drain:
  description:
    - The drained C(nodes), the number of C(evictions), and the C(largest_safe_batch), which is 0 if none is.
    - Unless C(batch_is_exact), the search has reached its limit, and a larger batch may be safe, too.
    - Each C(affected) pod does not simply move. It has the C(outcome) of the drain, and the C(reason) of RV(survival).
  returned: if the options are valid and O(drain) is set
  type: dict
  sample: {nodes: [node-1, node-2], evictions: 14, largest_safe_batch: 1, batch_is_exact: true, affected: []}
capacity:
  description:
    - For each of the C(nodes), its requests, whether the cluster C(survives) its loss, and whether it C(can_go) alone.
      The answers are V(yes), V(no), V(unknown) or V(not checked). It is C(tight) if the order of the pods decides.
      C(services) has each workload that the loss affects, with the number of its C(replicas) that are C(kept).
    - C(devices) has the extended resources that pods request, and C(kinds) the sums for each kind of node.
    - The C(removable) nodes can be removed together. With O(drain_remove), all values describe the cluster without
      the C(removed) nodes, and C(stranded) has the pods that then get no node.
  returned: if the options are valid and O(survive) is set without manifests
  type: dict
  sample:
    survive: 1
    survive_key: kubernetes.io/hostname
    survives: false
    cpu_percent: 41
    memory_percent: 38
    nodes:
      - {name: node-1, domain: node-1, cpu_percent: 46, memory_percent: 54, survives: "no",
         if_it_fails: data/postgres stays down, stranded: [data/postgres-0], can_go: "no", reason: a local volume,
         tight: false, services: [{kind: StatefulSet, namespace: data, name: postgres, reason: unschedulable,
                                   replicas: 1, kept: 0, message: data/postgres stays down}]}
    removed: []
    stranded: []
    removable: [node-5]
    command: kubectl gate --live --survive 1 --drain node-5 --drain-remove
    counted: ""
nodes:
  description: Names of the nodes.
  returned: if the options are valid
  type: list
  elements: str
eviction:
  description: For each C(node), the C(order) in which the kubelet evicts its known pods under memory pressure.
  returned: if O(return_values) lists it; for a failed task, you must set that option
  type: list
  elements: dict
  sample: [{node: node-1, order: [{namespace: shop, name: web-0, reason: has no limit and requests 1Gi; priority 0}]}]
skipped_kinds:
  description: Number of objects per kind for which only the metadata is checked. They are applied like all others.
  returned: if the options are valid
  type: dict
  sample: {ConfigMap: 2}
unchecked_templates:
  description:
    - The custom resources whose pods are not checked, each with the C(path) for O(pod_template_paths).
    - The path is empty if the resource has no pod template.
  returned: if the options are valid
  type: list
  elements: dict
  sample: [{kind: Trainer, namespace: default, name: train, path: spec.workers.template}]
undeployed:
  description: The paths of the releases that are not checked, because neither Flux nor Argo CD deploys them.
  returned: if the options are valid
  type: list
  elements: str
unreadable:
  description: Documents that cannot be read, with C(file), C(document), C(line) and C(message).
  returned: if the options are valid
  type: list
  elements: dict
release:
  description: Kubernetes version whose rules apply.
  returned: if the options are valid
  type: str
  sample: "1.38"
applied:
  description: Each object that was sent, with C(changed), C(method), C(result) and C(error). Null if nothing was sent.
  returned: if the options are valid
  type: list
  elements: dict
hanging:
  description: Workloads that did not become ready, with C(progress), C(conditions), C(events) and C(pods).
  returned: if the options are valid
  type: list
  elements: dict
problems:
  description: Invalid options, each with C(place), C(found) and C(expected).
  returned: if an option is invalid
  type: list
  elements: dict
"""
