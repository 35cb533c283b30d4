# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""systemd learns whether the service for the metrics listens."""

from __future__ import annotations

import io
import json
import select
import socket

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._metrics.host import server


@pytest.mark.parametrize("is_free", [True, False])
def test_the_service_is_ready_only_when_it_listens(monkeypatch, is_free):
    with socket.create_server(("127.0.0.1", 0)) as other, socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind("")
        settings = {"address": "127.0.0.1", "port": 0 if is_free else other.getsockname()[1]}
        monkeypatch.setenv("NOTIFY_SOCKET", "@" + systemd.getsockname()[1:].decode())
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(settings)))
        monkeypatch.setattr(server.Server, "serve_forever", lambda *_args, **_options: None)

        server.main(print)

        messages = [each.recv(64) for each in select.select([systemd], [], [], 0)[0]]
    assert ([b"READY=1"] if is_free else []) == messages
