# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the results of the survey's calls into the lines of the plan: what differs, and what that costs.

A plan is in every log, unlike a diff. So it has no value that may be secret, and no message of a failed call.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import yaml

from ....module_utils._base.change_classes import Difference, in_place, restart
from ....module_utils._base.errors import Problem
from ....module_utils._base.text import plural
from ....module_utils._container_runtime import fixed_settings as containerd
from ....module_utils._container_runtime.host.containers import CONFIG as CONTAINERD_CONFIG
from ....module_utils._kubeadm.field_classes import KUBELET_RESTART
from ....module_utils._kubeadm.fields import Change, change_text
from ....module_utils._kubeadm.paths import KUBELET_DROP_IN, KUBELET_UNIT_DROP_IN
from ....module_utils._kubelet.kubelet_flags import flag_changes
from ....module_utils._kubelet.kubelet_settings import KubeletChange
from ....module_utils._linux.installation import STATE_DIR
from ....module_utils._linux.unit_files import long_flags
from ....module_utils._security.plan import ServerState
from ..._cluster.preflight.role_options import change_class
from ..._values.toml import parse_toml
from .walk import Call, Outcome

_IN_PLACE = str(in_place())
_ETCD_UNIT = "/etc/etcd/etcd.service"
_MAX_LINES, _MAX_LINE_LENGTH = 3, 100
_SECRET_LINE = re.compile(r"pass|secret|token|auth|credential|://\S*@", re.IGNORECASE)
_STATES = {
    "start": "is not running",
    "enable": "does not start at boot",
    "reload": "has not loaded its files",
    "restart": "has not loaded its files",
}
_OWN_SERVICES = ("backup_repository", "certificate_timer", "host_metrics")
_WITHOUT_HOST_NAME = ("etcd_service", "service_config")  # The other modules name their host in a problem.
# The results come from a host, and can have any shape.
MALFORMED = (AttributeError, KeyError, TypeError, ValueError)


def differences(outcomes: Sequence[Outcome], security: Mapping[str, Any]) -> list[Difference]:
    """Return the differences that the calls of one part have found. `security` is the variable `kubeadm_security`."""
    try:
        return list(dict.fromkeys(found for outcome in outcomes for found in _of_call(*outcome, security)))
    except MALFORMED:
        return []


def refusals(outcomes: Sequence[Outcome], security: Mapping[str, Any], host: str) -> list[str]:
    """Return the problems for which a module refuses the run, because no earlier role could solve them.

    `outcomes` are those of all parts. Without its binaries, a host cannot validate a setting, and needs a repair first.
    """
    lines: list[str] = []
    try:
        for call, result in outcomes:
            if _module(call) == "kubeadm_info" and "" in result.get("binaries", {}).values():
                return []
            if _module(call) == "control_plane_settings_info":
                lines += _control_plane_refusals(result, security)
            elif result.get("refuses"):
                suffix = f" on {host}" if _module(call) in _WITHOUT_HOST_NAME else ""
                problems = (Problem(**problem) for problem in result["problems"])
                lines += [str(problem._replace(place=problem.place + suffix)) for problem in problems]
    except MALFORMED:
        return []
    return lines


def _control_plane_refusals(result: Mapping[str, Any], security: Mapping[str, Any]) -> Iterator[str]:
    if result.get("refuses"):
        yield from map(str, result["state"]["problems"])
    if result.get("obstacles"):
        state = ServerState(**result["state"])
        if state.needs_restart or any(_security(state, security)):
            yield from map(str, result["obstacles"])


def _module(call: Call) -> str:
    return call.action.rpartition(".")[2]


def _of_call(call: Call, result: Mapping[str, Any], security: Mapping[str, Any]) -> Iterator[Difference]:
    module = _module(call)
    if module == "control_plane_settings_info" and result.get("state"):
        yield from _security(ServerState(**result["state"]), security)
    if module == "kubeadm":  # kubeadm_info has named its files.
        return
    if module == "kubeadm_info":
        for path in result.get("damaged_files", ()):
            yield Difference(f"{path} is missing or damaged, or has another owner or mode", _IN_PLACE)
    elif module == "firewall":
        if count := len(result["commands"]):
            yield Difference(f"the firewall needs {plural(count, 'command')}", _IN_PLACE)
    elif "differences" in result:
        yield from (Difference(*map(str, line)) for line in result["differences"])
    elif result.get("changed") and module in _OWN_SERVICES:
        yield from _of_own_service(call, result)
    elif result.get("changed") and result.get("diff"):
        yield from _of_files(call, result)
    elif result.get("changed") and module in ("service_config", "etcd_service"):
        name = call.options.get("name", "etcd")
        yield from (Difference(f"{name} {_STATES[step]}", f"{step}s it") for step in result["steps"] if step in _STATES)
    elif result.get("changed"):
        yield from (Difference(text, _IN_PLACE) for text in _in_place(call, result))


def _of_files(call: Call, result: Mapping[str, Any]) -> Iterator[Difference]:
    for diff in result.get("diff", ()):
        yield from _of_file(diff["after_header"], diff["before"], diff["after"], _cost(call, diff["after_header"]))


def _of_own_service(call: Call, result: Mapping[str, Any]) -> list[Difference]:
    """Return which of its settings, its programs and its units differ. New files explain the state of a unit."""
    found = list(_of_files(call, result))
    if not found:
        for name, steps in result.get("units", {}).items():
            verbs = (step.removeprefix("daemon-") for step in steps)
            found += (Difference(f"{name} {_STATES[verb]}", f"{verb}s it") for verb in verbs if verb in _STATES)
    for path in result.get("programs", ()):
        found.append(Difference(f"the program {path} is missing, or from another version of the collection", _IN_PLACE))
    return found or [Difference(f"a service of {_module(call)} is obsolete", _IN_PLACE)]


def _in_place(call: Call, result: Mapping[str, Any]) -> Iterator[str]:
    """Yield the differences of the modules that return no diff."""
    module = _module(call)
    if module == "etcd_certificates":
        yield from map(str, result.get("faults", ()))
        if result.get("ca_written"):
            yield f"{call.options['directory']}/ca.crt differs"
        for name, entry in result["issued"].items():
            yield f"etcd's certificate {name} is due: {', '.join(entry['reasons'])}"
    elif module == "ssh_trust_key":
        yield "its SSH key is missing, is due, or has another owner or mode"
    elif module == "kernel_settings":
        yield from (f"kernel: {step.replace('->', '→')}" for step in result["steps"])
    elif module == "package_hold":
        yield f"a system update could replace {', '.join(result['packages'])}"
    elif module == "container_images":
        yield f"containerd lacks {plural(len(result['imported']), 'image')} of the archives"


def _security(state: ServerState, requested: Mapping[str, Any]) -> Iterator[Difference]:
    running: dict[str, Any] = {
        "audit_log": state.settings.audit_log,
        "encryption_at_rest": bool(state.settings.write_key),
        "pod_security": state.settings.pod_security,
    }
    if 0 < state.settings.write_key < requested.get("encryption_key_version", 0):
        running["encryption_key_version"] = state.settings.write_key
    for name, old in running.items():
        if requested.get(name, old) != old and name not in state.user_features:
            text = change_text(Change((f"kube_{name}",), old, requested[name]))
            yield Difference(text, str(change_class(f"kube_{name}")))


def _cost(call: Call, path: str) -> str:
    """Return what the module does after it has written the file."""
    if path == _ETCD_UNIT:  # A later task installs this copy.
        return str(change_class("etcd_extra_flags"))
    if _module(call) == "host_metrics":
        return str(change_class("host_metrics_token"))
    if _module(call) != "service_config" or path not in call.options.get("files", ()):
        return _IN_PLACE
    name = call.options["name"]
    return str(restart(name) if call.options.get("apply") == "restart" else in_place(f"{name} reloads"))


def _of_file(path: str, before: str, after: str, cost: str) -> Iterator[Difference]:
    if path.startswith(f"{STATE_DIR}/"):  # the collection's own records
        return
    if before == after:
        yield Difference(f"{path} has another owner or mode", cost)
    elif fields := _of_fields(path, before, after):
        yield from fields
    elif not before:
        yield Difference(f"{path} is missing", cost)
    elif not after:
        yield Difference(f"{path} is obsolete", cost)
    elif path == CONTAINERD_CONFIG or after.startswith("("):  # A module shows a private file as a remark.
        yield Difference(f"{path} differs", cost)
    else:
        yield from (Difference(f"{path}{text}", cost) for text in _of_lines(before, after))


def _of_fields(path: str, before: str, after: str) -> list[Difference]:
    """Return the fields that differ in the configuration of containerd or the kubelet."""
    if path == CONTAINERD_CONFIG:
        return list(containerd.differences(parse_toml(before), parse_toml(after)))
    if path == KUBELET_DROP_IN:  # kubelet_update knows more, but it can fail while the API is slow.
        return list(KubeletChange({}, _yaml_mapping(before), _yaml_mapping(after)).differences())
    if path == KUBELET_UNIT_DROP_IN:
        changes = flag_changes(long_flags(before), long_flags(after))
        return [Difference.of(change_text(change), KUBELET_RESTART) for change in changes]
    return []


def _yaml_mapping(text: str) -> dict[str, Any]:
    """Return the mapping in a text. A damaged one counts as empty, as does one whose aliases could fill the memory."""
    try:
        if any(isinstance(token, yaml.AliasToken) for token in yaml.scan(text)):
            return {}
        document = yaml.safe_load(text)
    except yaml.YAMLError:
        return {}
    return document if isinstance(document, dict) else {}


def _of_lines(before: str, after: str) -> list[str]:
    """Show a few short lines, or else count them. A line that only goes may be a secret, and is not shown."""
    old, new = (dict.fromkeys(map(_bare, text.splitlines())) for text in (before, after))
    removed, added = [line for line in old if line not in new], [line for line in new if line not in old]
    replaced = {_key(line): line for line in removed}
    is_short = all(len(line) <= _MAX_LINE_LENGTH and not _SECRET_LINE.search(line) for line in removed + added)
    is_paired = len(replaced) == len(removed) and replaced.keys() <= set(map(_key, added))
    opens_block = any(line.endswith("{") for line in added)  # Its lines mean nothing one by one.
    if is_short and is_paired and not opens_block and 0 < len(added) <= _MAX_LINES:
        return [f": {replaced[_key(line)]} → {line}" if _key(line) in replaced else f" gets {line}" for line in added]
    counts = [f"{verb} {plural(len(lines), 'line')}" for verb, lines in (("gets", added), ("loses", removed)) if lines]
    return [f" {' and '.join(counts) or 'differs'}"]


def _bare(line: str) -> str:
    """Return a line of a unit or of JSON without its quotes and its continuation."""
    return line.replace('"', "").strip(" \t\\,")


def _key(line: str) -> str:
    return re.split(r"[\s=]", line)[0]
