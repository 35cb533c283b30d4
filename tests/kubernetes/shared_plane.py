# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A blank cluster without the start of an API server: the tests share one, and its etcd is set back after each use."""

from __future__ import annotations

import atexit
import base64
import http.client
import json
from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Any, NamedTuple

from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane

# These objects configure the API server, which needs an unknown time to notice that they are deleted.
LASTING = (b"/registry/apiextensions", b"/registry/apiregistration", b"/registry/mutating", b"/registry/validating")
OWN_LEASES = b"/registry/masterleases/"


class _Shared(NamedTuple):
    plane: ControlPlane
    blank: dict[bytes, str]


_idle: list[_Shared] = []


@contextmanager
def blank_plane(
    binaries: Binaries, *, scheduler: bool = True, scheduler_config: dict[str, Any] | None = None
) -> Iterator[ControlPlane]:
    """Yield a control plane without objects. A test that restarts the API server needs its own `ControlPlane`."""
    shared = _idle.pop() if _idle else _start(binaries)
    plane, is_blank = shared.plane, False
    try:
        if scheduler:
            plane.start_scheduler(scheduler_config)
        yield plane
        plane.require_controllers()
        plane.stop_controllers()
        plane.stop_scheduler()
        is_blank = _set_back(shared)
    finally:
        if is_blank:
            _idle.append(shared)
        else:
            plane.stop()


def _start(binaries: Binaries) -> _Shared:
    plane = ControlPlane(binaries, scheduler=False).__enter__()
    atexit.register(plane.stop)
    with _etcd(plane) as etcd:
        return _Shared(plane, _values(etcd))


def _set_back(shared: _Shared) -> bool:
    """Give etcd its first content again. Return False if the API server would not be as new."""
    with _etcd(shared.plane) as etcd:
        values = _values(etcd)
        changed = [key for key in {*values, *shared.blank} if values.get(key) != shared.blank.get(key)]
        if any(key.startswith(LASTING) for key in changed):
            return False
        for key in changed:
            if key in shared.blank:
                _call(etcd, "put", key=_encoded(key), value=shared.blank[key])
            else:
                _call(etcd, "deleterange", key=_encoded(key))
    shared.plane.renew_client()
    return True


def _etcd(plane: ControlPlane) -> closing[http.client.HTTPConnection]:
    return closing(http.client.HTTPConnection(plane.etcd_address.removeprefix("http://"), timeout=60))


def _values(etcd: http.client.HTTPConnection) -> dict[bytes, str]:
    entries = _call(etcd, "range", key=_encoded(b"/registry/"), range_end=_encoded(b"/registry0"))["kvs"]
    values = {base64.b64decode(entry["key"]): entry.get("value", "") for entry in entries}
    return {key: value for key, value in values.items() if not key.startswith(OWN_LEASES)}


def _call(etcd: http.client.HTTPConnection, verb: str, **body: str) -> dict[str, Any]:
    etcd.request("POST", f"/v3/kv/{verb}", json.dumps(body))
    response = etcd.getresponse()
    content = json.load(response)
    assert response.status == 200, content
    return content


def _encoded(key: bytes) -> str:
    return base64.b64encode(key).decode()
