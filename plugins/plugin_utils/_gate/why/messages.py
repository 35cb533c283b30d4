# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fix for each well-known message of the kubelet, the container runtime and the controllers.

They have one reason for many causes, so only the words distinguish these. The sources are Kubernetes `pkg/kubelet` and
`pkg/volume` (1.28 - 1.38), containerd 2, runc, and Go's package `net`.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from .records import Records


class KnownMessage(NamedTuple):
    """A regular expression and its fix. `if_managed` follows the fix on a cluster of the collection."""

    pattern: str
    fix: str
    if_managed: str = ""


MISSING_CONFIGURATION = re.compile(r'\b(secret|configmap) "([^"]+)" not found')
_MIRRORS = "set kube_mirrors or kube_http_proxy, and run the playbook site"
_PULL = "(ErrImagePull|ImagePullBackOff).*"
_MESSAGES = (  # The first match counts.
    KnownMessage(  # From containerd 2.4.4 on. The message also has "dial tcp".
        _PULL + "destination policy: ",
        "containerd refuses a redirect of the registry to HTTP or to another class of addresses, such as 100.64.0.0/10:"
        " correct the registry, or if you trust all registries in use, set enforce_destination_policy = false in"
        " containerd",
        "see docs/mirrors.md#a-registry-that-redirects",
    ),
    KnownMessage(
        _PULL + "(no such host|server misbehaving)",
        "correct the name of the registry in the image; if it is right, repair DNS on the node, or use a registry"
        " mirror or an HTTP proxy",
        _MIRRORS,
    ),
    KnownMessage(
        _PULL + "(x509: |HTTP response to HTTPS client)",
        "serve the registry with HTTPS and a certificate for its name, and let the container runtime trust its CA",
        "for a mirror, set kube_mirror_ca",
    ),
    KnownMessage(
        _PULL + "(dial tcp|i/o timeout|handshake timeout|deadline exceeded|connection reset|proxyconnect|: EOF)",
        "the node cannot reach the registry: give its container runtime a registry mirror or an HTTP proxy",
        _MIRRORS,
    ),
    KnownMessage(
        _PULL + "(toomanyrequests|429 Too Many Requests)",
        "the registry limits pulls: log in with imagePullSecrets, or use a registry mirror",
        "set kube_mirrors, and run the playbook site",
    ),
    KnownMessage(
        _PULL + "(access denied|authorization failed|no basic auth|401 Unauthorized|403 Forbidden)",
        "correct the name of the image, or push it if you have only built it; if it is private, add imagePullSecrets"
        " with a login for it, from the pod's own namespace",
    ),
    KnownMessage(
        "no match for platform|exec format error",
        "use an image for the CPU architecture of the node, or select other nodes with kubernetes.io/arch",
    ),
    KnownMessage(_PULL + "(: not found|manifest unknown)", "correct the name or tag of the image, or push it"),
    KnownMessage(
        "container has runAsNonRoot and image",
        "set securityContext.runAsUser to a number other than 0, or build the image with such a USER",
    ),
    KnownMessage(
        MISSING_CONFIGURATION.pattern, "create what is missing in the pod's own namespace, or correct its name"
    ),
    KnownMessage(
        "couldn't find key|references non-existent (secret|config) key",
        "add that key, or correct it in the pod template",
    ),
    KnownMessage(
        r"exec: .*(executable file not found|no such file or directory|permission denied)",
        "correct the command: its first item must be an executable file of the image, without arguments",
    ),
    KnownMessage(
        "hostPath type check failed", "create that path on the node, or correct the path or the type of the volume"
    ),
    KnownMessage(
        "mount.<type> helper program", "install the client of that file system on each node, such as nfs-common"
    ),
    KnownMessage(
        "kube-api-access.*no space left on device|container init was OOM-killed",
        "raise the memory limit, and check its unit: m is a thousandth of a byte, and Mi a mebibyte",
    ),
    KnownMessage(
        r"\(get pods.metrics.k8s.io\)|no known available metric versions",
        "install or repair metrics-server",
        "kube_metrics_server installs it",
    ),
)


def fix_for(records: Records, message: str) -> str:
    """Return the fix for a text that quotes a well-known message, or ""."""
    known = next((each for each in _MESSAGES if re.search(each.pattern, message)), None)
    if known and known.if_managed and records.is_managed:
        return f"{known.fix} ({known.if_managed})"
    return known.fix if known else ""
