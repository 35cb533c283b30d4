# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check by its effects that a node still does its job after a restart with new settings.

A component can start well with a setting that breaks its clients: with another `service-account-issuer`, the API server
is ready, and rejects the token of every running pod. The checks use only kube-system and this node's API server, so
tenants cannot make them fail, and they need no image.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Collection
from contextlib import suppress
from typing import Any

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import scaled
from ..._linux.host import Host
from ..._net.host.dns import look_up
from ..effects import CHECKS_BY_COMPONENT
from .components import kubelet_setting
from .kubectl import kubectl

_SYSTEM = "/api/v1/namespaces/kube-system"
_SERVICE = "quorum-kube-check"
# A ready API server gives its final answer at once. kube-proxy can take 45 s to leave a dead connection.
_API_SECONDS, _NETWORK_SECONDS, _SECONDS_BEFORE = 10, 90, 20
_APIS = (
    "admissionregistration.k8s.io/v1",
    "apps/v1",
    "batch/v1",
    "certificates.k8s.io/v1",
    "coordination.k8s.io/v1",
    "discovery.k8s.io/v1",
    "networking.k8s.io/v1",
    "policy/v1",
    "storage.k8s.io/v1",
)
_POD = {
    "metadata": {"generateName": "quorum-kube-check-"},
    "spec": {
        "automountServiceAccountToken": True,
        "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}],
    },
}
_FAILURES = (OSError, ValueError, LookupError)


class Effects:
    """Create it before the change of a component, and call `verify` afterward.

    A check that fails before the change only causes a warning, because the change may be the repair.
    """

    def __init__(self, host: Host, component: str, node_name: str, ignored: Collection[str] = ()) -> None:
        self._host, self._place, self._node_name = host, f"{component} on {node_name}", node_name
        self._token = ""
        self._passing: list[str] = []
        for name in CHECKS_BY_COMPONENT[component]:
            if name in ignored:
                continue
            if error := self._error(name, _SECONDS_BEFORE if name == "new-service" else 0):
                host.warn(f"{self._place}: the check {name} already fails, so it cannot guard this change: {error}")
            else:
                self._passing.append(name)

    def verify(self) -> None:
        """Raise InputError with the first check that has passed before the change, and fails now."""
        for name in self._passing:
            if error := self._error(name, _NETWORK_SECONDS if name in ("dns", "new-service") else _API_SECONDS):
                expected = f"the same as before the change; if you intend this, add {name} to kube_verify_ignore"
                raise InputError([Problem(self._place, error, expected)])

    def _error(self, name: str, seconds: float) -> str:
        if name == "new-service":
            return self._new_service(seconds)
        checks = {
            "apis": self._apis,
            "dns": self._dns,
            "new-pod": self._new_pod,
            "permissions": self._permissions,
            "token": self._old_token,
        }
        return self._wait(checks[name], seconds)

    def _wait(self, check: Callable[[], str], seconds: float) -> str:
        def attempt() -> str:
            try:
                return check()
            except _FAILURES as error:
                return f"a request fails: {getattr(error, 'strerror', None) or error}"

        return self._host.poll(attempt, lambda error: not error, seconds, interval=1)

    def _create(self, path: str, body: dict[str, Any]) -> Any:
        arguments = ("create", f"--raw={path}", "--filename=-", "--request-timeout=10s")
        return json.loads(kubectl(self._host, *arguments, stdin=json.dumps(body)))

    def _old_token(self) -> str:
        """The token is from the first call, and its account has no permissions."""
        if not self._token:
            request = {"spec": {"expirationSeconds": 3600}}
            self._token = self._create(f"{_SYSTEM}/serviceaccounts/default/token", request)["status"]["token"]
        review = self._create("/apis/authentication.k8s.io/v1/tokenreviews", {"spec": {"token": self._token}})
        return "" if review["status"].get("authenticated") else "it rejects the tokens of the running pods"

    def _permissions(self) -> str:
        def is_allowed(user: str, group: str, **attributes: str) -> bool:
            spec = {"user": user, "groups": [group], "resourceAttributes": attributes}
            review = self._create("/apis/authorization.k8s.io/v1/subjectaccessreviews", {"spec": spec})
            return bool(review["status"]["allowed"])

        node = self._node_name
        if is_allowed("system:anonymous", "system:unauthenticated", verb="list", resource="secrets"):
            return "it lets everybody read the Secrets"
        if not is_allowed(f"system:node:{node}", "system:nodes", verb="get", resource="nodes", name=node):
            return "it does not let a kubelet read its Node"
        if not is_allowed("system:kube-scheduler", "system:authenticated", verb="watch", resource="pods"):
            return "it does not let kube-scheduler watch the pods"
        return ""

    def _apis(self) -> str:
        groups = json.loads(kubectl(self._host, "get", "--raw=/apis", "--request-timeout=10s"))["groups"]
        served = {version["groupVersion"] for group in groups for version in group["versions"]}
        missing = ", ".join(api for api in _APIS if api not in served)
        return missing and f"it does not serve {missing}"

    def _new_pod(self) -> str:
        volumes = self._create(f"{_SYSTEM}/pods?dryRun=All", _POD)["spec"].get("volumes", ())
        has_token = any(volume["name"].startswith("kube-api-access-") for volume in volumes)
        return "" if has_token else "a new pod gets no token"

    def _dns(self, server: str = "") -> str:
        name = f"kubernetes.default.svc.{kubelet_setting(self._host, 'clusterDomain')}"
        if not (server := server or kubelet_setting(self._host, "clusterDNS")):
            return "the kubelet has no clusterDNS"
        try:
            look_up(name, server, timeout=scaled(2))
        except OSError as error:
            return f"DNS at {server} does not resolve {name}: {error.strerror or error}"
        return ""

    def _new_service(self, seconds: float) -> str:
        """A second Service for CoreDNS needs the API, the controller of EndpointSlices, kube-proxy and CoreDNS."""
        spec = {"selector": {"k8s-app": "kube-dns"}, "ports": [{"port": 53, "protocol": "UDP"}]}
        address = ""

        def check() -> str:
            nonlocal address
            if not address:
                self._delete_service()  # of an interrupted run
                service = self._create(f"{_SYSTEM}/services", {"metadata": {"name": _SERVICE}, "spec": spec})
                address = service["spec"]["clusterIP"]
            error = self._dns(address)
            return error and f"a new Service does not work: {error}"

        try:
            return self._wait(check, seconds)
        finally:
            self._delete_service()

    def _delete_service(self) -> None:
        with suppress(OSError):
            kubectl(self._host, "delete", f"--raw={_SYSTEM}/services/{_SERVICE}", "--request-timeout=10s")
