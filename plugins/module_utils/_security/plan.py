# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the change of encryption, audit log, Pod Security and the other settings of a running control plane.

The plan follows from what the nodes have, so a new plan continues an interrupted one. After each of its steps, every
API server can read what any other writes. No key is ever removed, because old snapshots of etcd need it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._kubeadm.static_pods import COMPONENTS
from .security import AUDIT_LOG, BASELINE, ENCRYPTION, FILES, NO_KEY, POD_SECURITY, PRIVILEGED, RESTRICTED, Settings

CLAIM, CERTIFICATE, KUBEADM_CONFIG, KUBE_PROXY = "claim", "certificate", "kubeadm-config", "kube-proxy"
SETTINGS_STEPS = {
    CLAIM: "record which settings come from the inventory",
    CERTIFICATE: "reissue the certificate of the API server",
    **{name: f"restart {name}" for name in COMPONENTS},
    KUBEADM_CONFIG: "update kubeadm-config",
    KUBE_PROXY: "restart kube-proxy on all nodes",
}
"""The steps for the other settings, in their order. The subject _settings finds out which are due."""


class ServerState(NamedTuple):
    """What a control plane node has. It contains no keys."""

    node_name: str
    ready: bool
    enabled: Sequence[str]  # the features whose managed flags are in its manifest
    user_features: Sequence[str]
    key_checksums: Mapping[str, str]  # by version
    write_key: int
    level: str  # in the admission file; empty if that is missing
    needs_restart: bool  # a change was interrupted, or a file is missing
    needs_rewrite: bool  # Secrets may be stored with an earlier write key
    configured: Optional[Sequence[str]]  # the features in kubeadm-config; None without an API
    control_plane: Sequence[str]  # the names of the control plane's Node objects
    checksum: str = ""  # of the other settings that its variables request; empty if it could not compare them
    due: Sequence[str] = ()  # of SETTINGS_STEPS
    problems: Sequence[str] = ()  # of these settings

    @property
    def settings(self) -> Settings:
        """What its API server runs with."""
        has_keys = ENCRYPTION in self.enabled
        return Settings(
            read_keys=sorted(map(int, self.key_checksums)) if has_keys else [],
            write_key=self.write_key if has_keys else NO_KEY,
            audit_log=AUDIT_LOG in self.enabled,
            pod_security=self.level if POD_SECURITY in self.enabled else PRIVILEGED,
        )


class Step(NamedTuple):
    """A call of the module control_plane_settings."""

    host: str
    step: str
    description: str
    settings: Optional[Settings] = None


class Plan(NamedTuple):
    """`new_key` is the version of a key that no node has yet."""

    steps: Sequence[Step] = ()
    new_key: int = NO_KEY
    warnings: Sequence[str] = ()
    problems: Sequence[str] = ()


def plan(requested: Mapping[str, Any], hosts: Mapping[str, Optional[ServerState]], checksum: str = "") -> Plan:
    """Return the steps for all control plane hosts; None stands for one that is excluded, down or not a node.

    A feature that is not `requested` keeps its setting. Raise InputError if keys are lost or contradict each other.
    `checksum` is that of the other settings that the steps will get.
    """
    # A node that may be broken goes first, so that it is never out of service together with another.
    known = [(host, state) for host, state in hosts.items() if state]
    states = dict(sorted(known, key=lambda item: (item[1].ready, not item[1].needs_restart)))
    if not states:
        return Plan()
    if problems := _settings_problems(states, checksum):
        return Plan(problems=problems)
    own = {feature for state in states.values() for feature in state.user_features}
    warnings = [
        f"kube_{feature} has no effect, because the API servers use a file of your own for that"
        for feature in sorted(own & requested.keys())
    ]
    desired = _desired(requested, [state for _host, state in known], own)
    if requested.get("encryption_key_version", desired.write_key) < desired.write_key:
        warnings.append(f"kube_encryption_key_version has no effect: the cluster has the key {desired.write_key}")
    steps = _steps(desired, states) + _settings_steps(states)
    nodes = {name for state in states.values() for name in state.control_plane}
    missing = sorted((hosts.keys() - states.keys()) | (nodes - {state.node_name for state in states.values()}))
    unread = [host for host, state in states.items() if not state.checksum and _settings_steps(states)]
    if lacking := [*missing, *unread]:
        reason = "the settings of the control plane change only in a run with all control plane nodes"
        claims = tuple(step for step in steps if step.step == CLAIM)
        if len(steps) > len(claims):
            return Plan(claims, warnings=[*warnings, f"{reason}; repeat the run with {', '.join(lacking)}"])
    stored = _stored_keys(states) if desired.read_keys is not None and not missing else set()
    needs_key = any(step.settings for step in steps) and desired.write_key not in stored
    return Plan(steps, desired.write_key if needs_key else NO_KEY, warnings)


def _settings_problems(states: Mapping[str, ServerState], checksum: str) -> list[str]:
    problems = list(dict.fromkeys(problem for state in states.values() for problem in state.problems))
    others = [host for host, state in states.items() if state.checksum not in ("", checksum)]
    if others and (len({state.checksum for state in states.values()} - {""}) > 1 or _settings_steps(states)):
        place, expected = "the settings of the control plane and kube-proxy", "the same; set them in group_vars/all"
        problems.append(str(Problem(place, f"other values for {', '.join(others)}", expected)))
    return problems


def _settings_steps(states: Mapping[str, ServerState]) -> list[Step]:
    steps = []
    for step, description in SETTINGS_STEPS.items():
        hosts = [host for host, state in states.items() if step in state.due]
        # The last node is ready, if any is.
        chosen = hosts if step in (CERTIFICATE, *COMPONENTS) else hosts[-1:]
        steps += [Step(host, step, description) for host in chosen]
    return steps


def _desired(requested: Mapping[str, Any], states: Sequence[ServerState], own: set[str]) -> Settings:
    # A feature that kubeadm-config has stays on, even if all manifests have lost its flags.
    current = [state._replace(enabled=[*state.enabled, *(state.configured or ())]).settings for state in states]
    stored = {int(version) for state in states for version in state.key_checksums}
    encrypts = requested.get(ENCRYPTION, any(settings.write_key for settings in current)) and ENCRYPTION not in own
    write_key = max([*stored, requested.get("encryption_key_version", 1)]) if encrypts else NO_KEY
    has_flag = any(ENCRYPTION in [*state.enabled, *(state.configured or ())] for state in states)
    read_keys = sorted({*stored, write_key} - {NO_KEY}) if encrypts or has_flag else []
    # If the nodes differ, the strictest wins: flags that one node has lost must not switch a feature off for all.
    levels = {settings.pod_security for settings in current}
    level = next((name for name in (RESTRICTED, BASELINE, PRIVILEGED) if name in levels), BASELINE)
    logs = any(settings.audit_log for settings in current)
    return Settings(
        read_keys=None if ENCRYPTION in own else read_keys,
        write_key=write_key,
        audit_log=None if AUDIT_LOG in own else requested.get(AUDIT_LOG, logs),
        pod_security=None if POD_SECURITY in own else requested.get(POD_SECURITY, level),
    )


def _steps(desired: Settings, states: Mapping[str, ServerState]) -> list[Step]:
    steps, first = [], next(iter(states))
    for host, state in states.items():
        settings = desired._replace(write_key=state.settings.write_key)
        if state.needs_restart or any(new not in (None, old) for new, old in zip(settings, state.settings)):
            steps.append(Step(host, "server", _describe(settings), settings))
    # A node that joins gets its flags from here and its files from any other node. It must read what the others write.
    stored = [state.configured for state in states.values() if state.configured is not None]
    if any((name in stored[0]) != enabled for name, enabled in desired.features.items()) if stored else steps:
        steps.append(Step(first, "configuration", "update kubeadm-config", desired))
    if desired.read_keys is None:
        return steps
    writers = [host for host, state in states.items() if state.settings.write_key != desired.write_key]
    steps += [Step(host, "server", _describe(desired), desired) for host in writers]
    if marked := [host for host, state in states.items() if state.needs_rewrite or host in writers]:
        steps.append(Step(first, "secrets", "rewrite all Secrets", desired))
        steps += [Step(host, "finish", "record that the Secrets are rewritten", desired) for host in marked]
    return steps


def _describe(settings: Settings) -> str:
    keys = ", ".join(map(str, settings.read_keys or ())) or "none"
    parts = {
        ENCRYPTION: f"read keys {keys}; write key {settings.write_key or 'none'}",
        AUDIT_LOG: f"audit log {'on' if settings.audit_log else 'off'}",
        POD_SECURITY: f"Pod Security {settings.pod_security}",
    }
    return f"restart the API server ({'; '.join(parts[feature] for feature in settings.features)})"


def _stored_keys(states: Mapping[str, ServerState]) -> set[int]:
    found = {item for state in states.values() for item in state.key_checksums.items()}
    versions = {int(version) for version, _checksum in found}
    if len(versions) != len(found):
        expected = "the same keys; copy the file from a node that can read all Secrets"
        raise InputError([Problem(FILES[ENCRYPTION], f"different keys on {', '.join(states)}", expected)])
    if not found and any(ENCRYPTION in state.enabled for state in states.values()):
        expected = "the keys of the Secrets; copy the file from a backup before any API server restarts"
        raise InputError([Problem(FILES[ENCRYPTION], "missing on all control plane nodes", expected)])
    return versions
