# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stop sending dry runs to a webhook that has timed out twice. Each further one would cost its whole timeout."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property, partial
from http import HTTPStatus

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.names import resource_of
from ....module_utils._kube.api.objects import Object, int_or_default, mappings, text
from ....module_utils._kube.api.webhooks import WEBHOOK_KINDS, timed_out_webhook
from ....module_utils._kube.results.apply import ApiError, ObjectResult
from ....module_utils._kube.validation.admission.matching import Request, match_doubts
from ....module_utils._kube_api.api_reader import StatusError, api_path
from ....module_utils._kube_api.client import Client
from ....module_utils._kube_api.kube_api import list_objects
from ..request.options import GateOptions
from .apply import Send

MAX_TIMEOUTS = 2
_DEFAULT_SECONDS = 10


class SilentWebhooks:
    """Counts the timeouts of each webhook. It reads their configurations only when it needs them."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._timeouts: Counter[str] = Counter()
        self._failures: dict[str, str] = {}  # the API server's message, unless it ignores the webhook's failure
        self._unmatched: dict[tuple[str, str], str] = {}  # by kind and namespace, if no configuration shows a match
        self._namespaces: dict[str, Object] = {}

    @cached_property
    def webhooks(self) -> list[Object]:
        """The webhooks of the cluster, as far as the user may list them."""
        found: list[Object] = []
        for kind in WEBHOOK_KINDS:
            with suppress(InputError):
                configurations = list_objects(self._client, "admissionregistration.k8s.io/v1", kind)
                found += (webhook for each in configurations for webhook in mappings(each.get("webhooks")))
        return found

    def guard(self, send: Send) -> Send:
        """Return a sender whose dry run repeats the first timeout, and fails at once after the second one."""
        return partial(self._send, send)

    def should_repeat(self, message: str, value: Object, namespace: str) -> bool:
        """Take note of the error for an object. Return whether it is the first timeout of a webhook."""
        if not (name := timed_out_webhook(message)):
            return False
        self._timeouts[name] += 1
        self._failures[name] = message
        if self._timeouts[name] < MAX_TIMEOUTS:
            return True
        if not self.needed_by(value, namespace):
            self._unmatched[value["kind"], namespace] = name
        return False

    def note_duration(self, seconds: float, value: Object, namespace: str) -> None:
        """With `failurePolicy: Ignore`, only the duration of a request shows a timeout."""
        if seconds < 1:  # the shortest timeout
            return
        for webhook in self._matching(self.webhooks, value, namespace):
            is_late = seconds >= int_or_default(webhook.get("timeoutSeconds"), _DEFAULT_SECONDS)
            if is_late and webhook.get("failurePolicy") == "Ignore":
                self._timeouts[text(webhook.get("name"))] += 1

    def needed_by(self, value: Object, namespace: str) -> str:
        """Return the name of a silent webhook that an object would wait for, or ""."""
        if not (names := [name for name, count in self._timeouts.items() if count >= MAX_TIMEOUTS]):
            return ""
        silent = (webhook for webhook in self.webhooks if webhook.get("name") in names)
        matching = (text(webhook.get("name")) for webhook in self._matching(silent, value, namespace))
        return next(matching, "") or self._unmatched.get((value["kind"], namespace), "")

    def certain_failure(self, name: str) -> str:
        """Return the API server's error for the objects that need a silent webhook, if they get it for certain."""
        return "" if name in self._unmatched.values() else self._failures.get(name, "")

    def _matching(self, webhooks: Iterable[Object], value: Object, namespace: str) -> Iterator[Object]:
        if namespace and namespace not in self._namespaces:
            self._namespaces[namespace] = {}
            with suppress(StatusError):
                self._namespaces[namespace] = self._client.find(f"{api_path('v1', 'namespaces')}/{namespace}")
        labeled = self._namespaces.get(namespace)
        request = Request(value, resource_of(value["kind"]), namespace, namespace_object=labeled)
        for webhook in webhooks:
            is_certain = webhook.get("rules") and not webhook.get("matchConditions")
            if is_certain and match_doubts(webhook, webhook["rules"], request) == []:
                yield webhook

    def _send(
        self, send: Send, objects: Sequence[ObjectResult], options: GateOptions, check: bool
    ) -> Iterable[ObjectResult]:
        if not check:
            return send(objects, options, check)
        results: list[ObjectResult] = []
        while remaining := objects[len(results) :]:
            results += self._until_timeout(send, remaining, options)
        return results

    def _until_timeout(
        self, send: Send, objects: Sequence[ObjectResult], options: GateOptions
    ) -> Iterator[ObjectResult]:
        errors = list(map(self._error_for, objects))
        answers = iter(send([each for each, error in zip(objects, errors, strict=True) if not error], options, True))
        for each, error in zip(objects, errors, strict=True):
            if error:
                yield each._replace(error=error)
                continue
            result = next(answers)  # pylint: disable=stop-iteration-return  # Each sent object has one answer.
            if result.error and timed_out_webhook(result.error.message):
                if not self.should_repeat(result.error.message, each.manifest, each.subject.namespace):
                    yield result
                return
            yield result

    def _error_for(self, unsent: ObjectResult) -> ApiError | None:
        name = self.needed_by(unsent.manifest, unsent.subject.namespace)
        if name not in self._failures:
            return None
        message = f"not sent, because the webhook {name} has timed out twice: {self._failures[name]}"
        return ApiError(message, HTTPStatus.INTERNAL_SERVER_ERROR)
