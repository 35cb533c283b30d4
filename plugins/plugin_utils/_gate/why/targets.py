# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the object that the user asks about, and explain it."""

from __future__ import annotations

from difflib import get_close_matches

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.names import resource_of
from ....module_utils._kube.api.operators import CUSTOM_KINDS
from ....module_utils._kube.api.workloads import WorkloadKey, kind_named
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube_api.api_reader import AUTOSCALER_KINDS, KINDS
from .answers import Answer
from .audit import audit
from .controllers import recorded_rejections
from .links.certificates import NodeAddresses
from .links.chain import explain_object
from .links.replicas import explain_pod, explain_workload
from .nodes import explain_node
from .records import Records, is_deleted
from .state import ClusterState

SAVED_KINDS = (
    *(kind for _version, kind in (*KINDS, *AUTOSCALER_KINDS)),
    *(kind for (_group, kind), custom in CUSTOM_KINDS.items() if custom.saved is not None),
)


def explain(
    state: Records, target: str, namespace: str, verbose: bool = False, node_addresses: NodeAddresses | None = None
) -> Answer:
    """Explain `POD` or `KIND/NAME`. An empty namespace means all. Raise InputError if there is no such object.

    An object with a problem gets only that problem, and a healthy one a few lines, unless `verbose`.
    `node_addresses` permits TLS handshakes with the controller of an Ingress.
    """
    subject = kind, _namespace, name = _find(state, target, namespace)
    if kind == "Node" and isinstance(state, ClusterState):
        return Answer(explain_node(state, name, verbose))
    if kind == "Pod":
        return Answer(explain_pod(state, subject, verbose))
    if kind == "Namespace" and not is_deleted(state.document(*subject)):
        return audit(state, name)
    if state.is_workload(subject) or not state.document(*subject):
        return Answer(explain_workload(state, subject, verbose))
    return explain_object(state, subject, verbose, node_addresses)


def _find(state: Records, target: str, namespace: str) -> WorkloadKey:
    word, separator, name = target.partition("/")
    kind, name = (kind_named(word, SAVED_KINDS), name) if separator else ("Pod", word)
    known = {key for own in SAVED_KINDS for key in state.objects(own)}
    if kind == "Pod":
        known.update(key for key in state.removals if key[0] == "Pod" and key[2] == name)
    elif kind != "Node":
        known.update(owner for pod in state.snapshot.of("Pod") for owner in owners_of(pod) if owner[0] != "Node")
        known.update(entry.subject for entry in recorded_rejections(state))
    same_kind = sorted(key for key in known if key[0].lower() == kind.lower())
    same_name = [key for key in same_kind if key[2] == name]
    found = [key for key in same_name if not namespace or key[1] in ("", namespace)]
    if len(found) == 1:
        return found[0]
    if same_name:
        where = f"not in the namespace {namespace}" if not found else "in several namespaces"
        raise InputError([Problem(target, where, " or ".join(f"-n {key[1]}" for key in same_name[:5]))])
    similar = [f"{key[0].lower()}/{name}" for key in sorted(known) if key[2] == name]
    similar += [f"{kind.lower()}/{other}" for other in get_close_matches(name, [key[2] for key in same_kind], 2)]
    expected = " or ".join(dict.fromkeys(similar[:3])) or "POD or KIND/NAME"
    if same_kind or state.snapshot.is_complete(kind):
        absence = f"{f'the namespace {state.namespace}' if state.namespace else 'the cluster'} has no such {kind}"
    elif kind in SAVED_KINDS:
        absence = f"no {resource_of(kind)} could be read"
    else:
        absence = f"the command does not read the kind {kind}"
    raise InputError([Problem(target, absence, expected)])
