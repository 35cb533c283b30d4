# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module pod_security_info: check the running pods against a stricter default level of Pod Security."""

from __future__ import annotations

from functools import partial

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._kube.api.versions import known_version, parse_feature_gates
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.host import Host
from ..pod_security import rejected_pods


def work(host: Host, params: Params) -> Result:
    try:
        objects = list_items(partial(kubectl, host), "namespaces,pods", "--all-namespaces")
    except OSError as error:
        if not params["force"]:
            raise
        host.warn(f"cannot check the pods against Pod Security {params['level']}: {error.strerror}")
        return {}
    gates = parse_feature_gates(known_version(params["version"])[0], None)
    problems = rejected_pods(objects, params["current"], params["level"], gates)
    if problems and not params["force"]:
        raise InputError(problems)
    for problem in problems:
        host.warn(f"{problem.place}: {problem.found}")
    return {}
