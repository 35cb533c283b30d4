# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks for misspelled variables, and for values that a role would reject after earlier roles have run."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches

from .....module_utils._kubeadm.static_pods import image_tag
from ...._values.option_values import value_errors
from ...inventory.findings import (
    ERROR,
    IGNORABLE_CHECKS,
    INVENTORY,
    WARNING,
    PreflightFinding,
    invalid_value,
    merge_duplicates,
)
from ...inventory.hostvars import OTHER_VERSION_VARIABLE, Unresolved
from ...inventory.topology import Topology
from ...inventory.variables.definitions import VARIABLES
from ...inventory.volume_repositories import PASSWORD, SEPARATE_LOGIN, URL, shared_login, storage
from ..context import Findings, PreflightContext
from ..role_options import role_options, role_prefixes
from ..wiring import overridden_variables

TYPO_SIMILARITY = 0.85
"""The difflib ratio from which a name counts as a typo of another."""
UNKNOWN_VARIABLE = "unknown-variable"
EQUIVALENTS = {
    "kube_apiserver_node_port_range": "kubeadm_cluster_configuration",
    "kube_encrypt_secret_data": "kube_encryption_at_rest",
    "kube_image_repo": "kube_mirrors",
    "kube_network_node_prefix": "kubeadm_cluster_configuration",
    "kube_network_plugin": "kube_network or kube_addons",
    "kube_pod_cidr": "kube_pod_subnet",
    "kube_proxy_mode": "kubeadm_proxy_mode",
    "kube_proxy_strict_arp": "kubeadm_kube_proxy_configuration",
    "kube_service_addresses": "kube_service_subnet",
    "kube_service_cidr": "kube_service_subnet",
    "kube_vip_address": "kube_ha_address",
    OTHER_VERSION_VARIABLE: "kube_version",
}
"""What replaces the best-known variables of kubespray, and the usual names of three others."""


def unknown_variables(topology: Topology) -> Findings:
    """Report an unknown `kube_*` variable: as an error if it looks like a typo, otherwise as a warning."""
    names = {name for host in topology.hosts for name in host.variables if name.startswith("kube_")}
    if _has_other_version(topology):
        names.add(OTHER_VERSION_VARIABLE)
    for name in sorted(names - VARIABLES.keys()):
        similar = get_close_matches(name, VARIABLES, n=2, cutoff=TYPO_SIMILARITY)
        if similar and name not in EQUIVALENTS:
            yield from _typo(topology, name, similar)
            continue
        expected, fix = "a variable of quorum.kube, or a name without kube_", "remove or rename it"
        if name in EQUIVALENTS:
            expected, fix = EQUIVALENTS[name], f"remove it, and use {EQUIVALENTS[name]}"
        finding = PreflightFinding(UNKNOWN_VARIABLE, INVENTORY, name, "unknown variable", expected, fix, WARNING)
        yield from _where_set(topology, finding)


def _has_other_version(topology: Topology) -> bool:
    """The user's own roles may read that variable, too. It does no harm if it agrees, as 1.37 does with 1.37.2."""
    version = f"{topology.settings['kube_version']}."
    for host in topology.hosts:
        value = host.variables.get(OTHER_VERSION_VARIABLE)
        if isinstance(value, (str, float)) and not version.startswith(f"{str(value).removeprefix('v')}."):
            return True
    return False


def strict_for_new_cluster(context: PreflightContext, findings: Iterable[PreflightFinding]) -> Findings:
    """Turn the warnings of `unknown_variables` into errors if the run creates a cluster.

    The defaults would apply instead, and some can never change. A restore repeats a cluster that has run that way.
    """
    nodes = (info.get("roles", {}).get("kubeadm", {}) for _host, info in context.inspected_hosts())
    is_new = any(node.get("initializes") for node in nodes) and not context.topology.settings["kube_restore_from"]
    for finding in findings:
        yield finding._replace(severity=ERROR) if is_new and finding.check == UNKNOWN_VARIABLE else finding


def overridden_role_variables(topology: Topology) -> Findings:
    """Report a role variable that the playbooks set themselves."""
    overridden, findings = overridden_variables(), []
    for host in topology.hosts:
        for name in sorted(host.variables.keys() & overridden.keys()):
            found, source = "a variable that the playbooks override", overridden[name]
            fix = f"remove {name}, and use {source}" if source else f"remove {name}"
            findings.append(PreflightFinding("overridden", host.name, name, found, source or "no value", fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def credentials(topology: Topology) -> Findings:
    """Report metrics without a token, and a backup repository without its password or without a cluster to save."""
    findings = []
    for host in topology.hosts:
        has_repository = host.name in topology.backup_senders
        for name, user, is_used in (
            ("kube_metrics_token", "kube_expose_metrics", topology.settings["kube_expose_metrics"]),
            ("kube_backup_repository_password", "kube_backup_repository", has_repository),
        ):
            if is_used and host.settings[name] == "":
                fix = "set it to the output of openssl rand -hex 32, encrypted with Ansible Vault"
                findings.append(PreflightFinding("value", host.name, name, "not set", f"a secret for {user}", fix))
        if has_repository and topology.settings["kube_bootstrap"] == "none":
            found, fix = "set with kube_bootstrap: none", "remove it, and see docs/backup.md"
            findings.append(
                PreflightFinding("value", host.name, "kube_backup_repository", found, "a cluster of kubeadm", fix)
            )
    yield from merge_duplicates(findings, len(topology.hosts))


def volume_repositories(topology: Topology) -> Findings:
    """Report a repository for volumes without the add-on that makes them, or without a password."""
    findings, settings, senders = [], topology.host_settings, topology.volume_senders
    for name in settings:
        if settings[name][URL] and not senders and topology.settings["kube_addons"] is not None:
            found, fix = "set without the add-on local-path", "remove it, or add local-path to kube_addons"
            findings.append(PreflightFinding("value", name, URL, found, "the volumes of that add-on", fix))
        is_reported = name in topology.backup_senders or settings[name][PASSWORD] is None
        if name in senders and not is_reported and not storage(settings, topology.control_plane, name).password:
            fix = "set it to the output of openssl rand -hex 32, encrypted with Ansible Vault"
            findings.append(PreflightFinding("value", name, PASSWORD, "not set", f"a secret for {URL}", fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def volume_logins(context: PreflightContext) -> Findings:
    """Report a worker node that would get the login of the cluster's repository.

    It is no check of the inventory, because `backup_prune` may use one login for all, and gives it to no host.
    """
    topology, settings, findings = context.topology, context.topology.host_settings, []
    for name in topology.volume_senders:
        if variable := shared_login(settings, topology.control_plane, name):
            found, fix = "the login of kube_backup_repository", "see docs/volume_backup.md#the-volumes-of-worker-nodes"
            findings.append(PreflightFinding("value", name, variable, found, SEPARATE_LOGIN, fix))
    yield from merge_duplicates(findings, len(topology.hosts))


def checksums(topology: Topology) -> Findings:
    """Report a checksum under a key that nothing reads."""
    keys = {
        "container_runtime_checksums": ("containerd|cni-plugins|crictl", "containerd, cni-plugins or crictl"),
        "kubeadm_checksums": (r"\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?", "versions such as 1.37.2"),
    }
    findings = []
    for host in topology.hosts:
        for name, (pattern, expected) in keys.items():
            if isinstance(value := host.variable(name), Mapping):
                unread = [key for key in value if not re.fullmatch(pattern, key)]
                findings += [invalid_value(host.name, name, f"the key {key}", expected) for key in unread]
    yield from merge_duplicates(findings, len(topology.hosts))


def misspelled_role_variables(topology: Topology) -> Findings:
    """Report a typo of a role's option. Other names with a role's prefix may be user variables or results."""
    names = {name for host in topology.inventory.hosts for name in host.unread if name.startswith(role_prefixes())}
    for name in sorted(names - role_options().keys()):
        # The common prefix would make all names look similar.
        prefix = max(filter(name.startswith, role_prefixes()), key=len)
        suffixes = [option.removeprefix(prefix) for option in role_options() if option.startswith(prefix)]
        if similar := get_close_matches(name.removeprefix(prefix), suffixes, n=2, cutoff=TYPO_SIMILARITY):
            yield from _typo(topology, name, [prefix + suffix for suffix in similar])


def _typo(topology: Topology, name: str, similar: Sequence[str]) -> list[PreflightFinding]:
    expected, fix = " or ".join(similar), "correct the spelling, or rename the variable"
    return _where_set(topology, PreflightFinding("spelling", INVENTORY, name, "unknown variable", expected, fix))


def _where_set(topology: Topology, finding: PreflightFinding) -> list[PreflightFinding]:
    """Return the finding for the hosts that have its variable."""
    name = finding.variable
    hosts = (host.name for host in topology.inventory.hosts if name in host.variables or name in host.unread)
    return merge_duplicates((finding._replace(host=host) for host in hosts), len(topology.hosts))


def unknown_checks(topology: Topology) -> Findings:
    """Report an invalid entry of `kube_preflight_ignore`."""
    for name in topology.settings["kube_preflight_ignore"] or ():
        if name not in IGNORABLE_CHECKS:
            found = f"{name!r} is not an ignorable check"
            expected = " or ".join(get_close_matches(name, IGNORABLE_CHECKS, n=2) or IGNORABLE_CHECKS)
            yield invalid_value(INVENTORY, "kube_preflight_ignore", found, expected, check="spelling")


def sandbox_image(topology: Topology) -> Findings:
    """Report a sandbox image without a tag. From 2.3, containerd does not find it, and no pod starts."""
    name, findings = "container_runtime_sandbox_image", []
    for host in topology.hosts:
        image = host.variables.get(name)
        if isinstance(image, str) and image and not (image_tag(image) or "@" in image):
            findings.append(PreflightFinding("value", host.name, name, image, "a tag or a digest", f"correct {name}"))
    yield from merge_duplicates(findings, len(topology.hosts))


def role_values(topology: Topology) -> Findings:
    """Report a value that violates the role's argument spec. Skip templates that only a later task can render."""
    options = role_options()
    effective = options.keys() - overridden_variables().keys()
    errors: dict[tuple[str, str], list[tuple[str, str]]] = {}  # A cache: most hosts share their values.
    findings = []
    for host in topology.hosts:
        for name in sorted(host.variables.keys() & effective):
            value = host.variables[name]
            key = (name, repr(value))
            if isinstance(value, Unresolved):
                errors[key] = [(value.reason, "a valid Jinja template")] if value.is_syntax_error else []
            elif key not in errors:
                errors[key] = list(value_errors(name, options[name].spec, value, raw=True))
            fix = f"correct {name}; see ansible-doc --type role quorum.kube.{options[name].role}"
            findings += [PreflightFinding("value", host.name, name, *error, fix) for error in errors[key]]
    yield from merge_duplicates(findings, len(topology.hosts))
