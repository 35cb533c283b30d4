# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what an error of the API server means, and repeat a request while that is safe.

An error alone proves little: a starting API server forbids everything, and a gateway has pages of its own. So the
session asks whether the server is ready, and whether its discovery agrees with a 404.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from http import HTTPStatus
from typing import Union

from .._base.errors import Problem
from .._base.host.timeouts import scaled
from .._kube.api.webhooks import timed_out_webhook
from .api_reader import WRONG_FIELD, OutageError, StatusError, cluster_error
from .transport import Reply, Request, Transport, UnreachableError

CONNECT_SECONDS = 10
READ_SECONDS = 40
"""The API server itself ends a write after 34 s."""
POLL_SECONDS = 10
OUTAGE_SECONDS = 60
"""How long a request is repeated. That covers a failover, and the restart of an API server."""
FIRST_CONTACT_SECONDS = 5
"""The same for a server that has not worked yet. Its address or the login may be wrong."""
_FIRST_PAUSE, _MAX_PAUSE = 0.25, 4.0
_SERVER_ERROR_ATTEMPTS = 5
_READY_SECONDS = 0.5  # No API server restarts in this time.
# An API server that is still connected to a lost etcd member reports this with any status code.
_ETCD_UNAVAILABLE = "rpc error: code = Unavailable"
# The API server only passes these on. To repeat them would multiply the time that a dead node costs.
_RELAYED = re.compile(r"/apis/metrics\.k8s\.io/|/api/v1/(nodes/[^/]+/proxy/|namespaces/[^/]+/pods/[^/]+/log$)")

Failure = Union[StatusError, UnreachableError]


class Session:
    """`serves` returns whether the server's discovery has a path. While `is_polling`, no request waits."""

    def __init__(self, transport: Transport, serves: Callable[[str], bool]) -> None:
        self.transport, self._serves = transport, serves
        self.is_polling = self._has_worked = self._has_readyz = False
        self._ready_until = 0.0
        self._broken: set[tuple[str, str]] = set()

    def send(self, request: Request, is_safe: bool = True) -> Reply:
        """Return a success. Raise StatusError only for the answer of a ready server, and otherwise InputError.

        Unless a request `is_safe`, it is sent again only if it has had no effect.
        A broken webhook fails each object of a kind. So only the first of these gets more than one attempt.
        """
        collection, start = (request.method, request.path.rpartition("/")[0]), time.monotonic()
        backoff, failures = _FIRST_PAUSE, 0
        while True:
            outcome, is_outage = self._attempt(request, is_safe)
            if isinstance(outcome, Reply):
                self._broken.discard(collection)
                return outcome
            pause = (isinstance(outcome, StatusError) and outcome.retry_after) or backoff
            patience = scaled(OUTAGE_SECONDS if self._has_worked else FIRST_CONTACT_SECONDS)
            is_late = self.is_polling or time.monotonic() + pause > start + patience
            if is_outage and is_late:
                raise self._give_up(outcome)
            if not is_outage:
                failures += 1
                is_stray = self._is_stray(request, outcome)
                may_pass = is_stray or _is_transient(outcome)
                if is_late or not may_pass or collection in self._broken or _is_final(request, outcome, failures):
                    if may_pass and failures > 1 and isinstance(outcome, StatusError):
                        self._broken.add(collection)
                    if is_stray:
                        raise cluster_error(f"{self.transport.server} serves {request.path}, but returns {outcome}")
                    raise outcome
            time.sleep(pause)
            backoff = min(2 * backoff, _MAX_PAUSE)

    def _attempt(self, request: Request, is_safe: bool) -> tuple[Reply | Failure, bool]:
        """Return the outcome of a request, and whether an outage has caused it."""
        was_ready = time.monotonic() < self._ready_until
        outcome = self._exchange(request)
        if _status(outcome) == HTTPStatus.UNAUTHORIZED and self._has_worked:  # A token expires during a long wait.
            self.transport.log_in()
            outcome = self._exchange(request)
        if self._may_be_starting(outcome) and not was_ready:
            if not self._is_ready():
                return outcome, True
            outcome = self._exchange(request)  # It may have become ready only after its response.
        if isinstance(outcome, Reply):
            if not self._has_worked:
                self._has_worked = True
                self._has_readyz = self._has_readyz or self._succeeds("/readyz")
            return outcome, False
        if not may_have_acted(outcome):
            return outcome, isinstance(outcome, UnreachableError)
        if not is_safe:
            raise outcome
        return outcome, not (self.is_polling or self._is_ready())

    def _may_be_starting(self, outcome: Reply | Failure) -> bool:
        """A starting server knows neither all roles, nor all logins, nor all kinds."""
        if not isinstance(outcome, StatusError):
            return False
        if outcome.status == HTTPStatus.NOT_FOUND:
            return not (self._has_worked and outcome.details.get("name"))
        return outcome.status == HTTPStatus.FORBIDDEN or (
            outcome.status == HTTPStatus.UNAUTHORIZED and self._has_worked
        )

    def _is_ready(self) -> bool:
        """Behind a gateway, /readyz may never succeed. /version, which any user may read, then stands in for it."""
        if self._succeeds("/readyz"):
            self._has_readyz = True
        elif self._has_readyz or not self._succeeds("/version"):
            return False
        self._ready_until = time.monotonic() + _READY_SECONDS
        return True

    def _is_stray(self, request: Request, error: Failure) -> bool:
        """Return whether a 404 would pass for an absence, although it names no object and the path is served."""
        if not isinstance(error, StatusError) or error.status != HTTPStatus.NOT_FOUND or error.details.get("name"):
            return False
        return request.method in ("DELETE", "GET") and not _RELAYED.match(request.path) and self._serves(request.path)

    def _succeeds(self, path: str) -> bool:
        return isinstance(self._exchange(Request("GET", path), is_short=True), Reply)

    def _exchange(self, request: Request, is_short: bool = False) -> Reply | Failure:
        read_seconds = POLL_SECONDS if is_short or self.is_polling else READ_SECONDS
        try:
            reply = self.transport.send(request, scaled(CONNECT_SECONDS), scaled(read_seconds))
        except UnreachableError as error:
            return error
        return reply if reply.status < HTTPStatus.MULTIPLE_CHOICES else StatusError(*reply)

    def _give_up(self, error: Failure) -> OutageError:
        if not self.is_polling:
            self._has_worked = False  # The next request need not wait as long again.
        if isinstance(error, UnreachableError):
            return OutageError(error.problems)
        found = f"{self.transport.server} is not ready, or accepts no request: {error}"
        return OutageError([Problem("the live cluster", found, "a ready API server, and a valid login over HTTPS")])


def may_have_acted(error: Failure) -> bool:
    """Return whether a write may have taken effect despite its error."""
    if isinstance(error, UnreachableError):
        return error.was_sent
    return _is_transient(error) and error.status != HTTPStatus.TOO_MANY_REQUESTS


def _is_transient(error: Failure) -> bool:
    if isinstance(error, UnreachableError):
        return True
    is_busy = error.status == HTTPStatus.TOO_MANY_REQUESTS or error.status >= HTTPStatus.INTERNAL_SERVER_ERROR
    return (is_busy and not error.message.startswith(WRONG_FIELD)) or _ETCD_UNAVAILABLE in error.message


def _is_final(request: Request, error: Failure, failures: int) -> bool:
    """Return whether a ready server has failed often enough. With a 429, it has not begun to work on the request."""
    if _status(error) == HTTPStatus.TOO_MANY_REQUESTS:
        return False
    if isinstance(error, StatusError) and "dryRun=" in request.target and timed_out_webhook(error.message):
        return True  # The gate counts the timeouts of each webhook.
    return bool(_RELAYED.match(request.path)) or (isinstance(error, StatusError) and failures >= _SERVER_ERROR_ATTEMPTS)


def _status(outcome: Reply | Failure) -> int:
    return 0 if isinstance(outcome, UnreachableError) else outcome.status
