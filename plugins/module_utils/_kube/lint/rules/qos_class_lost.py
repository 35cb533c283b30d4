# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that is not Guaranteed although its main container is, because every container counts, also an injected one."""

from __future__ import annotations

from ...api.findings import FRAGILE, STYLE
from ...api.objects import mapping, text
from ...api.versions import FeatureGates
from ...kubelet.cgroups import exclusive_cpus
from ...resources.defaulting import default_pod_spec
from ...resources.qos import GUARANTEED, qos_class, resource_owners, uses_pod_level
from ...resources.resource_lists import LIMITS, containers, resources_of
from ...scheduling.cluster.injection import INJECTORS, injector_of
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.containers import main_container

EQUAL = "equal requests and limits for cpu and memory"


def check(context: CheckContext) -> Diagnostics:
    gates = context.gates
    for workload in context.workloads:
        if not any({"cpu", "memory"}.issubset(resources_of(entry, LIMITS)) for entry in containers(workload.spec)):
            continue
        written = default_pod_spec(context.own_spec(workload), gates)
        main = main_container(workload, written)
        if uses_pod_level(written, gates) or not _is_guaranteed(main, gates):
            continue
        spec = context.running_spec(workload)
        culprits = [owner for owner in resource_owners(spec, pod_level=False) if not _is_guaranteed(owner.value, gates)]
        if not culprits:
            yield from _future_sidecars(context, workload)
            continue
        own_names = {container.get("name") for _path, container in workload.containers}
        own = [owner for owner in culprits if owner.value.get("name") in own_names]
        if context.admitted_pod(workload):
            culprits = own  # The note about the dry run names the other containers, and the class.
        if not culprits:
            continue
        injected = [owner for owner in culprits if owner not in own]
        titles = " and ".join(owner.title if owner in own else f"the injected {owner.title}" for owner in culprits)
        message = (
            f"container {main.get('name')} has {EQUAL}, but {titles} {'do' if culprits[1:] else 'does'} not, "
            "so the pod is Burstable instead of Guaranteed"
        )
        if cpus := exclusive_cpus(main, written, GUARANTEED, gates):
            message += ", and the static CPU manager gives it no exclusive CPU"
        fixes = [f"give {' and '.join(text(owner.value.get('name')) for owner in own)} {EQUAL}"] if own else []
        fixes += dict.fromkeys(_injector_fix(owner.value) for owner in injected)
        # Small amounts are often equal by habit. Whole CPUs, or a template that is Guaranteed throughout, are not.
        certainty = FRAGILE if (cpus or not own) and not workload.is_job else STYLE
        field = workload.field(f"{own[0].path}resources" if own else "containers")
        yield Diagnostic(workload, certainty, field, message, ", and ".join(fixes))


def _is_guaranteed(container: Object, gates: FeatureGates) -> bool:
    return qos_class({"containers": [container]}, gates) == GUARANTEED


def _injector_fix(container: Object) -> str:
    if injector := injector_of(container):
        return f"set the pod annotations {', '.join(injector.annotations)}, so that requests equal limits"
    return f"configure the webhook that injects {container.get('name')} with {EQUAL}"


def _future_sidecars(context: CheckContext, workload: Workload) -> Diagnostics:
    """Only a running pod or a dry run shows the resources of an injected container."""
    if context.updates.old_pods(workload.ref) or context.admitted_pod(workload):
        return
    annotations = mapping(workload.ref.metadata.get("annotations"))
    namespace = context.namespace_labels(workload.namespace)
    has_istio = namespace.get("istio-injection") == "enabled" or "istio.io/rev" in namespace
    switches = {"sidecar.istio.io/inject": "true" if has_istio else "", **annotations, **workload.labels}
    for injector in INJECTORS:
        if switches.get(injector.switch) in ("enabled", "true") and not set(injector.annotations).issubset(annotations):
            message = f"the pod is Burstable instead of Guaranteed unless the sidecar of {injector.name} has {EQUAL}"
            fix = _injector_fix({"name": injector.containers[0]})
            yield Diagnostic(workload, FRAGILE, workload.field("containers"), message, fix, note=True)


RULE = Rule("qos-class-lost", scope=RELEASE, check=check)
