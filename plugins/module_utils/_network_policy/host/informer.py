# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy of all objects of one kind that follows the API.

Source: Kubernetes documentation, "Kubernetes API Concepts", on watches and on results in chunks.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any, Generic, Optional, TypeVar
from urllib.parse import urlencode

from ..._base.api_json import parse_response
from ..._net.host.https import HttpClient

Value = TypeVar("Value")
Key = tuple[str, str]


class Mirror(Generic[Value]):
    """Lists and watches `path` in a thread, and calls `on_change` when a value changes.

    Args:
        connect: Returns a client. It runs for each request, because credentials and the API endpoint change.
        parse: Returns what to keep of an object, or None.
    """

    page_size = 100
    watch_seconds = 60
    grace_seconds = 10.0  # A failover of the API takes less.

    def __init__(
        self,
        path: str,
        connect: Callable[[], HttpClient],
        parse: Callable[[Any], Optional[Value]],
        on_change: Callable[[], None],
    ) -> None:
        self._path, self._connect, self._parse, self._on_change = path, connect, parse, on_change
        self._values: Optional[dict[Key, Value]] = None
        self._version = ""
        self._failing_since: Optional[float] = None
        self._stopped = threading.Event()
        self.error = ""  # set after `grace_seconds` without a watch
        threading.Thread(target=self._run, daemon=True).start()

    def values(self) -> Optional[dict[Key, Value]]:
        """Return the last known values by namespace and name, or None before the first complete list."""
        return None if self._values is None else self._values.copy()

    def stop(self) -> None:
        """End the thread at its next event or timeout."""
        self._stopped.set()

    def _run(self) -> None:
        pause = 0.0
        while not self._stopped.wait(pause):
            try:
                if not self._version:
                    self._list()
                self._watch()
                pause = 0.1
            except Exception as error:  # noqa: PERF203 - without this thread, the copy would silently stay behind
                pause = min(2 * pause + 0.2, 3)
                self._failing_since = self._failing_since or time.monotonic()
                if time.monotonic() - self._failing_since >= self.grace_seconds:
                    self._version = ""  # etcd may come back from a backup.
                    self._set_error(f"failed to watch {self._path.rpartition('/')[2]}: {error}")

    def _list(self) -> None:
        values, token = {}, ""
        while True:
            query = urlencode({"limit": self.page_size, "continue": token})
            page = parse_response(b"".join(self._connect().lines(f"{self._path}?{query}", self.watch_seconds)))
            for item in page["items"]:
                if (value := self._parse(item)) is not None:
                    values[_key(item)] = value
            if not (token := page["metadata"].get("continue")):
                break
        self._values, self._version = values, page["metadata"]["resourceVersion"]
        self._on_change()

    def _watch(self) -> None:
        query = {"resourceVersion": self._version, "timeoutSeconds": self.watch_seconds}
        path = f"{self._path}?watch=true&allowWatchBookmarks=true&{urlencode(query)}"
        started = time.monotonic()
        with closing(self._connect().lines(path, self.watch_seconds + 5)) as lines:
            for line in lines:
                if self._stopped.is_set():
                    return
                if line:
                    self._handle(parse_response(line))
                else:
                    self._failing_since = None
                    self._set_error("")
        # The server silently ends each watch at an event that it cannot encode, such as a tenant's deeply nested JSON.
        # Only a list gets past it. Source: client-go 0.34, tools/cache/reflector.go, "very short watch".
        if self._version == query["resourceVersion"] and time.monotonic() - started < self.watch_seconds / 2:
            self._version = ""
            raise ConnectionError("the watch ended early, without an event")

    def _handle(self, event: dict[str, Any]) -> None:
        kind, item = event["type"], event["object"]
        if kind == "ERROR":  # usually 410 Gone
            self._version = ""
            raise ConnectionError(item.get("message"))
        if kind != "BOOKMARK" and self._values is not None:
            value = None if kind == "DELETED" else self._parse(item)
            if value != self._values.get(_key(item)):
                if value is None:
                    del self._values[_key(item)]
                else:
                    self._values[_key(item)] = value
                self._on_change()
        self._version = item["metadata"]["resourceVersion"]

    def _set_error(self, error: str) -> None:
        if error != self.error:
            self.error = error
            self._on_change()


def _key(item: dict[str, Any]) -> Key:
    return item["metadata"].get("namespace", ""), item["metadata"]["name"]
