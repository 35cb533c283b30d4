# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `kube_*` variables, each with its parser and default."""

from __future__ import annotations

import ipaddress
import re
import ssl
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._downloads.mirrors import parse_mirrors, parse_proxy
from ....module_utils._kube.api.quantity import QuantityError, parse_quantity
from ....module_utils._kubeadm.versions import DEFAULT, NEWEST, OLDEST, parse_version, supported
from ..addresses import parse_address, unroutable_reason
from ..findings import PreflightFinding, invalid_value
from ..hostnames import hostname_error
from ..hostvars import Unresolved


class InvalidValueError(ValueError):
    """Raised by a parser. The two arguments are what was found and what is expected."""


def _name(value: Any) -> str:
    if not isinstance(value, str) or not value:
        raise InvalidValueError(repr(value), "a name")
    if error := hostname_error(value):
        raise InvalidValueError(f"{value!r}: {error}", "lowercase letters, digits, '-' and '.' (RFC 1123)")
    return value


def _domain(value: Any) -> str:
    if value in ("", None):
        return ""
    return _name(value.rstrip(".") if isinstance(value, str) else value)


def _address(value: Any) -> Any:
    address = parse_address(value)
    if address is None:
        raise InvalidValueError(repr(value), "an IPv4 or IPv6 address without a prefix length")
    if reason := unroutable_reason(address):
        raise InvalidValueError(f"{value}, {reason}", "an address that every host can reach")
    return address


def _addresses(value: Any) -> list[Any]:
    texts = [text.strip() for text in value.split(",")] if isinstance(value, str) else value
    if not isinstance(texts, list) or not texts:
        raise InvalidValueError(repr(value), "an address, or one of each family")
    addresses = [_address(text) for text in texts]
    if len({address.version for address in addresses}) != len(addresses):
        raise InvalidValueError(", ".join(texts), "at most one address of each family")
    return addresses


def _integer(lowest: int, highest: int) -> Callable[[Any], int]:
    def parse(value: Any) -> int:
        text = str(value)
        if not text.isdecimal() or not lowest <= int(text) <= highest:
            raise InvalidValueError(repr(value), f"an integer from {lowest} to {highest}")
        return int(text)

    return parse


def _serial(value: Any) -> Any:
    """Accept what the play keyword `serial` takes: a batch size or a list of them."""
    sizes = value if isinstance(value, list) else [value]
    if not all(re.fullmatch(r"[1-9]\d*%?", str(size)) for size in sizes):
        raise InvalidValueError(repr(value), "an integer from 1, or a percentage such as 50%")
    return value


def _batch(value: Any) -> str:
    return str(_serial(str(value)))


def _seconds(value: Any) -> float:
    try:
        seconds = float(value)
    except (TypeError, ValueError):
        seconds = -1.0
    if isinstance(value, bool) or not 0 <= seconds <= 3600:
        raise InvalidValueError(repr(value), "seconds from 0 to 3600")
    return seconds


def _boolean(value: Any) -> bool:
    text = str(value).lower()
    if text not in ("true", "false", "yes", "no"):
        raise InvalidValueError(repr(value), "true or false")
    return text in ("true", "yes")


def _string_list(value: Any) -> list[str]:
    texts = [text.strip() for text in value.split(",")] if isinstance(value, str) else value
    if not isinstance(texts, list) or not all(isinstance(text, str) for text in texts):
        raise InvalidValueError(repr(value), "a list of names")
    return texts


def _one_of(*choices: str) -> Callable[[Any], str]:
    def parse(value: Any) -> str:
        if value not in choices:
            raise InvalidValueError(repr(value), " or ".join(choices))
        return str(value)

    return parse


def _string(value: Any) -> str:
    if not isinstance(value, str):
        raise InvalidValueError(repr(value), "a string")
    return value


def _directory(value: Any) -> str:
    if value == "":
        return ""
    if not isinstance(value, str) or not value.startswith("/"):
        raise InvalidValueError(repr(value), "an absolute path")
    return value.rstrip("/") or "/"


def _version(value: Any) -> str:
    """Require a patch version; otherwise kubeadm would look up the latest one online."""
    version = parse_version(value) if isinstance(value, str) else None
    if version is None or not supported(version):
        oldest, newest = (".".join(str(part) for part in minor) for minor in (OLDEST, NEWEST))
        raise InvalidValueError(repr(value), f"a quoted patch version from {oldest} to {newest}, such as '{DEFAULT}'")
    return str(version)


def _subnet(value: Any) -> Any:
    try:
        subnet = ipaddress.ip_network(value if isinstance(value, str) else "")
    except ValueError:
        subnet = None
    if subnet is None or "/" not in value:
        raise InvalidValueError(repr(value), "a subnet such as 10.244.0.0/16, without host bits")
    return subnet


def _string_map(value: Any) -> dict[str, str]:
    """Check only the type; `nodes.parse_declaration` validates the keys and values."""
    if not isinstance(value, Mapping):
        raise InvalidValueError(repr(value), "a mapping of keys to strings")
    return dict(value)


def _taints(value: Any) -> list[Any]:
    """Check only the type; `nodes.parse_declaration` validates each taint."""
    if not isinstance(value, list):
        raise InvalidValueError(repr(value), "a list of taints such as dedicated=db:NoSchedule")
    return value


def _resource_list(value: Any) -> dict[str, str]:
    if not isinstance(value, Mapping):
        raise InvalidValueError(repr(value), "a mapping of resources to quantities, such as {cpu: 4, memory: 8Gi}")
    invalid = [f"{name}: {quantity!r}" for name, quantity in value.items() if not _is_quantity(quantity)]
    if invalid:
        raise InvalidValueError(", ".join(invalid), "quantities such as 4, 500m or 8Gi")
    return {name: parse_quantity(quantity).canonical() for name, quantity in value.items()}


def _is_quantity(value: Any) -> bool:
    try:
        return parse_quantity(value).sign() >= 0
    except QuantityError:
        return False


def _factor(value: Any) -> float:
    if not re.fullmatch(r"\d+(\.\d+)?", str(value)) or not 1 <= float(value) <= 100:
        raise InvalidValueError(repr(value), "a number from 1 to 100")
    return float(value)


def _ca_cert(value: Any) -> str:
    """Return PEM certificates, which the value contains or names the file of."""
    text, expected = _string(value), "certificates in PEM, or the path of such a file on the controller"
    if text and "-----BEGIN" not in text:
        try:
            text = Path(text).expanduser().read_text(encoding="utf-8", errors="replace")
        except OSError as error:
            raise InvalidValueError(f"{value}: {error.strerror}", expected) from None
    if "PRIVATE KEY" in text:
        raise InvalidValueError("a private key", expected)
    text = "\n".join(re.findall(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----", text))
    try:
        if value:
            ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=text)
    except (ssl.SSLError, TypeError, ValueError):
        raise InvalidValueError("no valid certificate", expected) from None
    return text


def _no_proxy(value: Any) -> list[str]:
    entries = list(filter(None, _string_list(value)))
    if invalid := [entry for entry in entries if not re.fullmatch(r"\*|(\*?\.)?[\w.-]+|[\da-fA-F.:]+(/\d+)?", entry)]:
        raise InvalidValueError(", ".join(invalid), "names, domains, addresses or subnets, without a scheme or a port")
    return entries


def _raw(value: Any) -> Any:
    return value


class Variable(NamedTuple):
    """The definition of a variable. Unless it is `per_host`, all hosts must have the same value."""

    parse: Callable[[Any], Any]
    default: Any = None
    required: bool = False
    per_host: bool = False


VARIABLES: Mapping[str, Variable] = {
    "kube_admin_kubeconfig": Variable(_string, ""),
    "kube_audit_log": Variable(_boolean),
    "kube_backup_dir": Variable(_string, ""),
    "kube_backup_new_password": Variable(_boolean, False),
    "kube_backup_vault_id": Variable(_string, ""),
    "kube_bootstrap": Variable(_one_of("kubeadm", "none"), "kubeadm"),
    "kube_break_lock": Variable(_boolean, False),
    "kube_certificate_renew_all": Variable(_boolean, False),
    "kube_certificate_renew_before_days": Variable(_integer(1, 36500), 90),
    "kube_certificate_timer": Variable(_boolean, True),
    "kube_cluster_name": Variable(_name, "kubernetes"),
    "kube_control_plane_schedulable": Variable(_boolean, per_host=True),
    "kube_domain": Variable(_domain, ""),
    "kube_drain_force": Variable(_boolean, False),
    "kube_drain_timeout_seconds": Variable(_integer(1, 86400), 600),
    "kube_encryption_at_rest": Variable(_boolean),
    "kube_encryption_key_version": Variable(_integer(1, 1000000)),
    "kube_etcd": Variable(_one_of("external", "stacked"), "external"),
    "kube_etcd_allow_even_members": Variable(_boolean, False),
    "kube_etcd_remove": Variable(_string_list, []),
    "kube_etcd_serial": Variable(_serial),
    "kube_eviction_kubeconfig": Variable(_raw),
    "kube_eviction_nodes": Variable(_string_list),
    "kube_eviction_signal": Variable(_string, "memory.available"),
    "kube_external_lb_method": Variable(
        _one_of("local_proxy", "local_address", "redirect", "hosts_name"), "local_proxy"
    ),
    "kube_external_lb_proxy_address": Variable(_string, "127.0.64.43"),
    "kube_external_lb_proxy_port": Variable(_integer(1, 65535), 8443),
    "kube_failover_test_client": Variable(_string),
    "kube_failover_test_hard": Variable(_boolean, False),
    "kube_failover_test_limit_seconds": Variable(_seconds, 1.0),
    "kube_failover_test_seconds": Variable(_integer(8, 3600), 12),
    "kube_gate_context": Variable(_string),
    "kube_gate_kubeconfig": Variable(_raw),
    "kube_gate_kustomize": Variable(_boolean, False),
    "kube_gate_namespace": Variable(_name, "default"),
    "kube_gate_policy": Variable(_raw),
    "kube_gate_policy_test": Variable(_boolean, False),
    "kube_gate_report": Variable(_raw),
    "kube_gate_rollout": Variable(_boolean, False),
    "kube_gate_snapshot": Variable(_string_list),
    "kube_gate_src": Variable(_string_list),
    "kube_gate_state": Variable(_one_of("gated", "present", "absent"), "gated"),
    "kube_gate_survive": Variable(_integer(1, 1000)),
    "kube_ha_address": Variable(_address, required=True),
    "kube_ha_address_only": Variable(_boolean, False),
    "kube_ha_mode": Variable(_one_of("keepalived", "external"), "keepalived"),
    "kube_ha_name": Variable(_name, required=True),
    "kube_ha_port": Variable(_integer(1, 65535)),
    "kube_ha_vrid": Variable(_integer(1, 255)),
    "kube_http_proxy": Variable(parse_proxy, parse_proxy(""), per_host=True),
    "kube_load_balancer_serial": Variable(_serial),
    "kube_maintenance_packages": Variable(_boolean, True),
    "kube_maintenance_reboot": Variable(_one_of("if_required", "always", "never"), "if_required"),
    "kube_metrics_server": Variable(_boolean, True),
    "kube_mirror_ca": Variable(_ca_cert, "", per_host=True),
    "kube_mirrors": Variable(parse_mirrors, [], per_host=True),
    "kube_network": Variable(_one_of("vxlan", "routed", "none"), ""),
    "kube_network_manifests": Variable(_string_list, []),
    "kube_network_policy": Variable(_boolean, True),
    "kube_no_proxy": Variable(_no_proxy, []),
    "kube_node_allocatable": Variable(_resource_list, per_host=True),
    "kube_node_annotations": Variable(_string_map, {}, per_host=True),
    "kube_node_capacity": Variable(_resource_list, per_host=True),
    "kube_node_ip": Variable(_addresses, per_host=True),
    "kube_node_labels": Variable(_string_map, {}, per_host=True),
    "kube_node_name": Variable(_name, per_host=True),
    "kube_node_taints": Variable(_taints, [], per_host=True),
    "kube_pod_security": Variable(_one_of("privileged", "baseline", "restricted")),
    "kube_pod_subnet": Variable(_subnet, ipaddress.ip_network("10.244.0.0/16")),
    "kube_preflight_clock_seconds": Variable(_seconds, 2.0),
    "kube_preflight_ignore": Variable(_string_list, []),
    "kube_preflight_listen_seconds": Variable(_seconds),
    "kube_preflight_memory_mib": Variable(_integer(0, 1 << 24), per_host=True),
    "kube_remove_node": Variable(_string_list, []),
    "kube_remove_node_dead": Variable(_boolean, False),
    "kube_reset_confirm": Variable(str, ""),
    "kube_reset_images": Variable(_boolean, False),
    "kube_restore_confirm": Variable(str, ""),
    "kube_restore_from": Variable(_string, ""),
    "kube_service_subnet": Variable(_subnet, ipaddress.ip_network("10.96.0.0/16")),
    "kube_snapshot_context": Variable(_string),
    "kube_snapshot_kubeconfig": Variable(_raw),
    "kube_snapshot_path": Variable(_string),
    "kube_source": Variable(_one_of("urls", "local", "packages"), "urls"),
    "kube_source_dir": Variable(_directory, ""),
    "kube_source_remote": Variable(_boolean, False),
    "kube_status_fail_on": Variable(_one_of("never", "problem", "warning"), "never"),
    "kube_status_json": Variable(_string, ""),
    "kube_swap": Variable(_one_of("disable", "allow"), "", per_host=True),
    "kube_timeout_factor": Variable(_factor, 1.0, per_host=True),
    "kube_upgrade_batch": Variable(_batch, "1"),
    "kube_upgrade_drain_timeout_seconds": Variable(_integer(1, 86400), 600),
    "kube_upgrade_force_drain": Variable(_boolean, False),
    "kube_upgrade_via": Variable(lambda value: list(map(_version, _string_list(value))), []),
    "kube_version": Variable(_version, DEFAULT),
    "kube_vxlan_port": Variable(_integer(1, 65535), 4789),
}
REPLACED = dict.fromkeys(
    (
        "container_runtime_cni_url",
        "container_runtime_registry_mirrors",
        "container_runtime_url",
        "etcd_archive_url",
        "kubeadm_url",
    ),
    "kube_mirrors",
)
"""Former variables, and the one that replaces each."""


def parse_variable(host: str, variables: Mapping[str, Any], name: str, findings: list[PreflightFinding]) -> Any:
    """Return the parsed value or the default. If the value is invalid, add a finding and return None."""
    if name not in variables:
        return VARIABLES[name].default
    try:
        if isinstance(variables[name], Unresolved):
            raise InvalidValueError(variables[name].reason, "a value that depends only on the inventory")
        return VARIABLES[name].parse(variables[name])
    except InvalidValueError as error:
        findings.append(invalid_value(host, name, *error.args))
    except InputError as error:
        findings += (invalid_value(host, name, problem.found, problem.expected) for problem in error.problems)
    return None
