# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of a tunnel. tests/kubernetes/test_bastion.py runs it with the real ssh."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._kube_api.proxies import open_connection
from ansible_collections.quorum.kube.plugins.plugin_utils._run.tunnel.relay import serve


def test_a_session_that_misses_sigterm_does_not_hold_up_the_task(tmp_path):
    script = f"trap '' TERM; echo 'quorum.kube: connected'; for i in $(seq 30); do sleep 1; done; >{tmp_path}/survived"
    with serve(["sh", "-c", script], "m1") as proxy:
        open_connection("api", 6443, 60, proxy).close()

    assert not (tmp_path / "survived").exists()
