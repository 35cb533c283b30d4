# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state that the `validate_*` functions share.

Each of them takes the context, a value and its field path, and adds what it finds to `context.errors`. The schema has
been checked before, so a field has the right type or is null. As in Go, null stands for the zero value.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Callable

from ..api.objects import Object
from ..resources.defaulting import without_image_volumes
from .field import ErrorList
from .options import ValidationOptions
from .service_network import UNKNOWN_NETWORK


class ValidationContext:
    """The errors of one object, and the pod or pod template that is being validated, if any."""

    def __init__(self, options: ValidationOptions, errors: ErrorList) -> None:
        self.options = options
        self.gates = options.gates
        self.label_key_errors = options.label_key_errors
        self.label_value_errors = options.label_value_errors
        self.errors = errors
        self.is_declarative = self.gates.has("declarative validation runs last")
        self.deferred = ErrorList()
        self.service_network = UNKNOWN_NETWORK
        self.is_pod = False
        self.pod_name = ""
        self.labels: Object = {}
        self.annotations: Object = {}
        self.spec: Object = {}
        self.volumes: dict[str, Object] = {}
        self.claim_names: set[str] = set()

    @property
    def declarative(self) -> ErrorList:
        """The list for rules that upstream generates from `+k8s:` tags. Since 1.37, their errors follow all others."""
        return self.deferred if self.is_declarative else self.errors

    def declarative_since(self, change: str) -> ErrorList:
        """Like `declarative`, for a rule that became declarative with an entry of `CHANGES`."""
        return self.deferred if self.gates.has(change) else self.errors

    def handwritten(self, detail: str) -> str:
        """Return the detail of an error, which its declarative form lacks."""
        return "" if self.is_declarative else detail

    def enter_pod(self, pod: Object, *, is_template: bool) -> None:
        """Set the pod or pod template of the object; no object has more than one."""
        metadata = pod.get("metadata") or {}
        self.is_pod = not is_template
        self.pod_name = "" if is_template else metadata.get("name") or ""
        self.labels = metadata.get("labels") or {}
        self.annotations = metadata.get("annotations") or {}
        self.spec = without_image_volumes(pod.get("spec") or {}, self.gates)

    @property
    def os_name(self) -> str:
        return (self.spec.get("os") or {}).get("name") or ""

    @property
    def grace_period_seconds(self) -> int:
        """`terminationGracePeriodSeconds` after defaulting (pkg/apis/core/v1/defaults.go)."""
        seconds = self.spec.get("terminationGracePeriodSeconds")
        if seconds is None:
            return 30
        return 1 if seconds < 0 and self.is_pod else int(seconds)

    @property
    def host_users(self) -> bool:
        return self.spec.get("hostUsers") is not False or not self.gates.enabled("UserNamespacesSupport")

    def containers(self, path: str) -> Iterator[tuple[Object, str]]:
        """Yield all containers with their paths, in the order of upstream's VisitContainersWithPath."""
        for field in ("initContainers", "containers", "ephemeralContainers"):
            for index, container in enumerate(self.spec.get(field) or ()):
                yield container or {}, f"{path}.{field}[{index}]"


FieldValidator = Callable[[ValidationContext, Any, str], None]
ObjectValidator = Callable[[ValidationContext, Object], None]
