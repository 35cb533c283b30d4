# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the objects of add-ons from the controller's own process, so that no module logs them as its arguments."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Any, NamedTuple

from ....module_utils._kube.api.apply_methods import ADDON
from ....module_utils._kube.api.documents import DEFINITION, Document
from ....module_utils._kube.api.objects import Object
from ....module_utils._kube.results.apply import ObjectResult
from ....module_utils._kube_api.kube_api import list_objects
from ..._gate.apply.apply import Applier
from ..._gate.apply.dependencies import lacks_webhook
from ..._gate.apply.dry_run import with_planned_pods
from ..._gate.apply.pod_sender import PodSender
from ..._gate.apply.silent_webhooks import SilentWebhooks
from ..._gate.apply.writes import send
from ..._gate.checks.stored_objects import as_stored
from ..._gate.request.options import GateOptions
from ..._gate.request.request import Request
from .checks import gate_options
from .records import Reference

FIELD_MANAGER = ADDON.manager
RETRY_SECONDS = 3


class Cluster(NamedTuple):
    """A running cluster. `timeout` limits each wait, in seconds. `proxy` is the URL of the SSH tunnel, if any."""

    client: Any
    kubeconfig: str
    timeout: int
    proxy: str = ""

    def params(self, namespace: str, manager: str) -> dict[str, Any]:
        """Return the options of the gate. The inventory is the truth, so it takes fields from other managers."""
        return {
            "state": "present",
            "namespace": namespace,
            "server_side_apply": {"field_manager": manager, "force_conflicts": True},
            "wait_sleep": 1,
            "wait_timeout": self.timeout,
        }

    def applier(self, documents: Iterable[Document], params: Mapping[str, Any], owner: str = "") -> Applier:
        """With `owner`, Namespaces get that field manager, because several charts can share one."""

        def send_as_owner(objects: Sequence[ObjectResult], options: GateOptions, check: bool) -> Iterator[ObjectResult]:
            for is_shared, group in groupby(objects, lambda each: each.subject.kind == "Namespace"):
                method = ADDON._replace(manager=owner) if owner and is_shared else options.apply_method
                yield from send(self.client, list(group), options._replace(apply_method=method), check)

        def send_once(objects: Sequence[ObjectResult], options: GateOptions, check: bool) -> Iterable[ObjectResult]:
            """A later attempt asks a silent webhook again."""
            return SilentWebhooks(self.client).guard(send_as_owner)(objects, options, check)

        return Applier(documents, gate_options(**params), send_once)

    def with_admitted_pods(self, request: Request, plan: Sequence[ObjectResult]) -> Request:
        """Return the request with the answer to one pod of each workload. Repeat while a webhook fails."""
        deadline, stored = time.monotonic() + self.timeout, as_stored(request)
        while True:
            asked = with_planned_pods(stored, plan, PodSender(self.client, SilentWebhooks(self.client)))
            has_failed = any("failed calling webhook" in answer.denial for answer in asked.pod_answers.values())
            if not has_failed or time.monotonic() > deadline:
                return request.with_pod_answers(asked.pod_answers)
            time.sleep(RETRY_SECONDS)

    def until_webhooks_respond(self, attempt: Callable[[], list[ObjectResult]]) -> list[ObjectResult]:
        """Repeat while only webhooks fail. One responds some seconds after its pod has become ready."""
        deadline = time.monotonic() + self.timeout
        while True:
            results = attempt()
            errors = [each for each in results if each.error and not each.dependency]
            if not errors or not all(map(lacks_webhook, errors)) or time.monotonic() > deadline:
                return results
            time.sleep(RETRY_SECONDS)

    def write(self, objects: Sequence[Object], check_mode: bool = False) -> list[ObjectResult]:
        """Apply objects that belong to no add-on, or single fields of them."""
        applier = self.applier(_documents(objects), self.params("default", FIELD_MANAGER))
        return applier.dry_run() if check_mode else applier.apply()

    def delete(self, references: Sequence[Reference], check_mode: bool) -> list[ObjectResult]:
        """Delete objects in the reverse order of their creation, and wait until they are gone."""
        params = {**self.params("default", FIELD_MANAGER), "state": "absent"}
        applier = self.applier(_documents(each.manifest for each in references), params)
        return applier.dry_run() if check_mode else applier.apply()

    def find(self, reference: Reference) -> Object:
        """Return an object, or {} if it does not exist."""
        version, kind, namespace, name = reference
        return next(iter(list_objects(self.client, version, kind, namespace, f"metadata.name={name}")), {})

    def revisions(self, name: str, namespace: str) -> list[Object]:
        """Return the metadata of the Secrets in which Helm stores a release, oldest first."""
        secrets = list_objects(self.client, "v1", "Secret", namespace, label_selector=f"owner=helm,name={name}")
        return sorted((secret["metadata"] for secret in secrets), key=revision_number)


def revision_number(metadata: Object) -> int:
    """Return the number of one of `Cluster.revisions`, or -1 if Helm has not written it."""
    version = str(metadata["labels"].get("version"))
    return int(version) if version.isdecimal() else -1


def _documents(objects: Iterable[Object]) -> list[Document]:
    return [Document(each, DEFINITION, 1, None) for each in objects]
