# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the controller of an Ingress serves a certificate for each host that has not expired. Any issuer will do."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import NamedTuple

from .....module_utils._base.log_text import excerpt
from .....module_utils._kube.api.objects import Object, field_at, fields_at, items, mappings, text
from .....module_utils._kube.api.snapshot_fields import ACME_ANNOTATION, TRAEFIK_TLS
from .....module_utils._kube.lint.support.ingresses import annotations_of, ingress_class
from .....module_utils._kube.scheduling.cluster.pod import unready_reason
from .....module_utils._kube.scheduling.plans.obstacles import listed
from ..answers import HINT, Entry
from ..commands import kubectl
from ..handshakes import PORT, Served, handshakes
from ..records import Records, key_of
from .services import addresses, controller_log, controller_services, selected_pods

CERTIFICATE = "certificate"
MAX_HOSTS, MAX_ADDRESSES, MAX_NAME = 20, 2, 100
NodeAddresses = Callable[[Object], Sequence[str]]
"""Asks the cluster for the addresses of a Pod's node, which a snapshot does not have."""


class Certificates(NamedTuple):
    """What the handshakes have shown. The hosts of the `seen_secrets` all have a good certificate."""

    entries: Sequence[Entry] = ()
    no_connection: Sequence[Entry] = ()
    first_expiry: datetime | None = None
    seen_secrets: frozenset[str] = frozenset()
    unchecked: Sequence[str] = ()


def served_certificates(state: Records, ingress: Object, node_addresses: NodeAddresses) -> Certificates:
    """Make a handshake for each host in `tls`, and with the ACME client of the add-on traefik for each host."""
    served_by = "IngressClass", "", ingress_class(ingress)
    has_acme = annotations_of(state.document(*served_by)).get(ACME_ANNOTATION) == "true"
    secrets = _secrets_by_host(ingress, has_acme)
    hosts = [host for host in secrets if not host.startswith("*")][:MAX_HOSTS]
    targets = (addresses(ingress) or _controller_node(state, ingress, node_addresses))[:MAX_ADDRESSES] if hosts else []
    results = handshakes(targets, hosts) if targets else {}

    good: dict[str, datetime] = {}
    bad: dict[tuple[Served, bool, str], list[str]] = {}
    failed: dict[str, list[str]] = {}
    for host, served in results.items():
        if isinstance(served, str):
            failed.setdefault(served, []).append(host)
        elif (fits := any(_covers(name, host) for name in served.names)) and not _has_expired(state, served):
            good[host] = served.expiry
        else:
            bad.setdefault((served, fits, secrets[host]), []).append(host)
    entries = [_entry(state, ingress, has_acme, own, *group) for group, own in bad.items()]
    hints = [_no_connection(ingress, targets, own, error) for error, own in failed.items()]
    seen = set(secrets.values()) - {secret for host, secret in secrets.items() if host not in good}
    # The answer names each Secret that is left, so only the other hosts need words.
    others = [host for host, secret in secrets.items() if not secret and host not in results]
    noun = "certificates" if len(others) > 1 else "certificate"
    unchecked = [f"the {noun} of {listed(others)}"] if others else []
    return Certificates(entries, hints, min(good.values(), default=None), frozenset(seen), unchecked)


def _secrets_by_host(ingress: Object, has_acme: bool) -> dict[str, str]:
    """Return the hosts that need a certificate, each with the name of its Secret or ""."""
    tls = mappings(field_at(ingress, "spec.tls"))
    entries = [(items(each.get("hosts")), text(each.get("secretName"))) for each in tls]
    secrets = {text(host): secret for hosts, secret in entries for host in hosts}
    without_hosts = next((secret for hosts, secret in entries if not hosts), "")
    if has_acme:
        for _path, host in fields_at(ingress, "", "spec.rules[].host"):
            secrets.setdefault(text(host), secrets.get(_wildcard(text(host)), without_hosts))
    return {host: secret for host, secret in secrets.items() if host}


def _controller_node(state: Records, ingress: Object, node_addresses: NodeAddresses) -> Sequence[str]:
    """Only a pod with that hostPort counts. On the node of any other, another program would respond."""
    for service in controller_services(state, ("IngressClass", "", ingress_class(ingress))):
        for pod in selected_pods(state, state.document(*service)):
            ports = (port for _path, port in fields_at(pod, "", "spec.containers[].ports[].hostPort"))
            if PORT in ports and not unready_reason(pod):
                return node_addresses(pod)
    return []


def _wildcard(host: str) -> str:
    return f"*.{host.partition('.')[2]}"


def _covers(name: str, host: str) -> bool:
    """A wildcard stands for exactly one label. Clients ignore the common name (RFC 9525, sections 2 and 6.3)."""
    return name.lower() in (host, _wildcard(host))


def _has_expired(state: Records, served: Served) -> bool:
    return state.now is not None and served.expiry < state.now


def _annotation_without_resolver(ingress: Object) -> str:
    """A router's own TLS settings replace all those of its entry point (Traefik 3.7, `pkg/server/aggregator.go`)."""
    keys = sorted(key for key in annotations_of(ingress) if key.startswith(TRAEFIK_TLS))
    return keys[0] if keys and f"{TRAEFIK_TLS}.certresolver" not in keys else ""


def _entry(
    state: Records, ingress: Object, has_acme: bool, hosts: list[str], served: Served, fits: bool, secret: str
) -> Entry:
    key, faults = key_of(ingress), []
    if not fits:
        names = listed(excerpt(name, MAX_NAME) for name in served.names)
        faults.append(f"is for another name: {names}" if names else "has no subjectAltName")
    if is_expired := _has_expired(state, served):
        faults.insert(0, f"expired on {served.expiry:%Y-%m-%d at %H:%M} UTC")
    name = f' "{excerpt(served.common_name, MAX_NAME)}"' if served.common_name and not fits else ""
    summary = f"the certificate{name} that {served.address} serves for {listed(hosts)} {' and '.join(faults)}"
    commands = controller_log(state, ("IngressClass", "", ingress_class(ingress)))
    if secret and fits:
        fix, commands = f"put a new certificate into the Secret {secret}", []
    elif secret:
        fix = f"check that the Secret {secret} exists in this namespace, and has a certificate for that host"
        commands = [kubectl(state, "get", f"secret/{secret}", namespace=key[1]), *commands]
    elif has_acme and (annotation := _annotation_without_resolver(ingress)):
        fix, commands = f"remove the annotation {annotation}, with which Traefik orders no certificate", []
    elif has_acme:
        fix = "a new host needs a minute; after that, the controller's log says why its ACME order has failed"
    else:
        fix = "read the controller's log, or set secretName in spec.tls to a Secret with a certificate for that host"
    if secret or has_acme or is_expired:
        return Entry(CERTIFICATE, key, summary, fix=fix, commands=commands)
    return Entry(HINT, key, f"hint: {summary}", fix=fix, commands=commands, is_problem=False)


def _no_connection(ingress: Object, targets: Sequence[str], hosts: list[str], error: str) -> Entry:
    summary = f"hint: no TLS handshake for {listed(hosts)} on port {PORT} of {' or '.join(targets)} ({error})"
    fix = "check that the address responds; if this machine has no route to it, add --no-handshakes"
    return Entry(HINT, key_of(ingress), summary, fix=fix, is_problem=False)
