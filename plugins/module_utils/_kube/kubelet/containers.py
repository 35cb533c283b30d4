# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a kubelet cannot create the containers of a pod that it has admitted (Kubernetes pkg/kubelet, 1.28 - 1.38)."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..api.objects import Object, integer, items, mapping, mappings, text
from ..api.quantity import QuantityError, parse_quantity
from .admission import Rejection

CONFIG_ERROR = "CreateContainerConfigError"
MAX_FQDN = 64
MIN_MEMORY_BYTES = 64 << 10  # far below what runc and crun need to start a process
# The grammar of github.com/distribution/reference 0.6, with the digests that go-digest supports.
_HOST = r"(?:[a-zA-Z0-9]+(?:(?:-+|\.)[a-zA-Z0-9]+)*|\[[a-fA-F0-9:]+\])(?::[0-9]+)?"
_PATH = r"[a-z0-9]+(?:(?:[._/]|__|-+)[a-z0-9]+)*"
_DIGEST = r"sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}"
_IMAGE = rf"(?a)(?:{_HOST}/)?{_PATH}(?::\w[\w.-]{{0,127}})?(?:@(?:{_DIGEST}))?"
_VARIABLE = r"\$\$|\$\(([^)]*)\)"
_SERVICE_VARIABLE = r"_SERVICE_HOST\Z|_PORT(_|\Z)"


def start_failures(spec: Object) -> Iterator[Rejection]:
    """Yield what keeps the containers of a pod from starting on any node."""
    for kind in ("initContainers", "containers"):
        for index, container in enumerate(map(mapping, items(spec.get(kind)))):
            yield from _root_user(spec, container, f"{kind}[{index}]")
            yield from _memory_limit(container, f"{kind}[{index}]")
            yield from _sub_paths(container, f"{kind}[{index}]")


def variable_references(value: str) -> list[str]:
    """Return the names in `$(NAME)`, except those that `$$` escapes and those that a Service may define."""
    return [name for name in re.findall(_VARIABLE, value) if name and not re.search(_SERVICE_VARIABLE, name)]


def is_image_reference(image: str) -> bool:
    """Return whether the kubelet can parse the name of an image (images/image_manager.go applyDefaultImageTag)."""
    return bool(re.fullmatch(_IMAGE, image))


def hostname_failures(hostname: str, subdomain: str, namespace: str) -> Iterator[Rejection]:
    """Check the length of the name of a pod with setHostnameAsFQDN (util/util.go GetNodenameForKernel)."""
    fqdn = f"{hostname[:63]}.{subdomain}.{namespace}.svc.cluster.local"
    if subdomain and len(fqdn) > MAX_FQDN:
        message = f"FQDN {fqdn} is too long ({MAX_FQDN} characters is the max, {len(fqdn)} characters requested)"
        yield Rejection(
            "FailedCreatePodSandBox", message, "setHostnameAsFQDN", "shorten the names, or remove the field"
        )


def _root_user(spec: Object, container: Object, path: str) -> Iterator[Rejection]:
    """kuberuntime/security_context_{others,windows}.go verifyRunAsNonRoot. The user of the image is unknown."""
    own = {name: value for name, value in mapping(container.get("securityContext")).items() if value is not None}
    effective = {**mapping(spec.get("securityContext")), **own}
    if effective.get("runAsNonRoot") is not True:
        return
    windows_user = text(mapping(effective.get("windowsOptions")).get("runAsUserName"))
    for field, user, is_root in (
        ("runAsUser", "runAsUser", integer(effective.get("runAsUser")) == 0),
        ("windowsOptions", f"runAsUserName ({windows_user})", windows_user.lower() == "containeradministrator"),
    ):
        if is_root:
            owner, name = (f"{path}.", f" (container: {text(container.get('name'))})") if field in own else ("", "")
            message = f"container's {user} breaks non-root policy{name}"
            fix = "run as another user, or set runAsNonRoot: false in the container's securityContext"
            yield Rejection(CONFIG_ERROR, message, f"{owner}securityContext.{field}", fix)


def _memory_limit(container: Object, path: str) -> Iterator[Rejection]:
    """The kubelet passes any limit to the cgroup, even 512 or 512m for 512Mi. Zero means unlimited."""
    try:
        limit = parse_quantity(mapping(mapping(container.get("resources")).get("limits")).get("memory", 0))
    except QuantityError:  # Validation reports it.
        return
    if 0 < limit.value() < MIN_MEMORY_BYTES:
        message = f"no process fits in a memory limit of {limit} bytes"
        yield Rejection("OOMKilled", message, f"{path}.resources.limits[memory]", "use the unit Mi or Gi")


def _sub_paths(container: Object, path: str) -> Iterator[Rejection]:
    """kubelet_pods.go makeMounts, container/helpers.go ExpandContainerVolumeMounts."""
    for index, mount in enumerate(map(mapping, items(container.get("volumeMounts")))):
        if (expression := text(mount.get("subPathExpr"))) and (error := _sub_path_error(container, expression)):
            fix = "define the variables in the container's env, so that they form a relative path"
            yield Rejection(CONFIG_ERROR, error, f"{path}.volumeMounts[{index}].subPathExpr", fix)


def _sub_path_error(container: Object, expression: str) -> str:
    env = {text(each.get("name")): each for each in mappings(container.get("env"))}

    def value_of(name: str) -> str:
        """Return the reference itself if only the kubelet knows the value."""
        if name in env and not env[name].get("valueFrom"):
            return text(env[name].get("value"))
        return f"$({name})" if name in env or container.get("envFrom") or re.search(_SERVICE_VARIABLE, name) else ""

    if missing := sorted({name for name in re.findall(_VARIABLE, expression) if name and not value_of(name)}):
        return f"missing value for {', '.join(missing)}"
    sub_path = re.sub(_VARIABLE, lambda match: value_of(match[1]) if match[1] else "$", expression)
    if sub_path == expression:  # The API server has checked it.
        return ""
    # The kubelet prints the expanded path, but the value of a variable may be secret.
    if sub_path.startswith("/"):
        return f"error SubPath `{expression}` must not be an absolute path"
    return f"unable to provision SubPath `{expression}`: must not contain '..'" if ".." in sub_path.split("/") else ""
