# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the API server whether it would admit one pod."""

from __future__ import annotations

import json

from ..._base.host.timeouts import scaled
from ..._kube.api.objects import Object
from ..._kubeadm.host.kubectl import kubectl, try_kubectl
from ..._kubeadm.paths import ADMIN_CONF
from ..._linux.host import Host
from ..admission import ALL_CREATORS, DRY_RUN_POD, Response, Verdict, admission_failure, parse_error

_REQUEST_SECONDS = 40  # The API server ends admission after 34 s, for the controllers too.


def admission_error(host: Host) -> str:
    """Create a plain pod in `default` as a dry run, and return why the server cannot decide about it, or ""."""
    # The server gives up before kubectl does, and so can name a webhook that hangs.
    query = f"dryRun=All&timeout={scaled(15):.0f}s"
    create = ("create", "--request-timeout=0", f"--raw=/api/v1/namespaces/default/pods?{query}")
    result = try_kubectl(host, ADMIN_CONF, *create, "--filename=-", stdin=json.dumps(DRY_RUN_POD))
    return admission_failure(result.error)


def dry_run(host: Host, namespace: str, pod: Object, kind: str = "") -> Response:
    """Send a pod as the controller of a kind in `ALL_CREATORS`, or else as the administrator. Nothing is stored."""
    user = [f"--as={ALL_CREATORS[kind]}"] if kind else []
    flags = ("--filename=-", *user, f"--request-timeout={_REQUEST_SECONDS}s")
    create = ("create", f"--raw=/api/v1/namespaces/{namespace}/pods?dryRun=All", *flags)
    try:
        admitted = kubectl(host, *create, stdin=json.dumps(pod), timeout=_REQUEST_SECONDS + 5)
    except OSError as error:
        return parse_error(str(error.strerror))
    return Response(Verdict.ADMITTED, pod=json.loads(admitted or "{}"))
