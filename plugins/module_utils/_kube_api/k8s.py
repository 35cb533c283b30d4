# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module k8s: run the code of kubernetes.core.k8s with a confined client."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from types import SimpleNamespace
from typing import Any, NoReturn

from .._base.data import Params, Result
from .._linux.host import Host
from .access import ClusterAccess
from .kube_api import check_access, confined_client

with suppress(ImportError):  # `check_access` reports it.
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s import runner
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.core import AnsibleK8SModule
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.exceptions import CoreException


class _Exit(BaseException):
    """Carries the result. Like the SystemExit of AnsibleModule, it passes the handlers of kubernetes.core."""


def _exit(**result: Any) -> NoReturn:
    raise _Exit(result)


def work(host: Host, params: Params) -> Result:
    return send(params, host.check_mode, host.diff_mode, host.warn)


def send(params: Params, check_mode: bool, diff_mode: bool, warn: Callable[[str], None]) -> Result:
    """Return what kubernetes.core.k8s returns for these parameters."""
    check_access(ClusterAccess.from_params(params))
    module = SimpleNamespace(
        params=params,
        check_mode=check_mode,
        _diff=diff_mode,
        warn=warn,
        exit_json=_exit,
        fail_json=partial(_exit, failed=True),
    )
    runner.get_api_client = confined_client
    try:
        return dict(runner.run_module(AnsibleK8SModule(module_class=lambda: module)))
    except _Exit as end:
        return dict(end.args[0])
    except CoreException as error:
        return {"failed": True, "msg": str(error)}
