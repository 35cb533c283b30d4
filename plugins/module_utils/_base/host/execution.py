# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Call the work of a module, and turn its errors into a result."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import Any, TypeVar

from ..data import Params, Result
from ..errors import InputError, RefusalError
from ..log_text import escaped, without_commands
from .waits import Waiting

AnyHost = TypeVar("AnyHost")


def execute(work: Callable[[AnyHost, Params], Result], host: AnyHost, params: Params) -> dict[str, Any]:
    """Return the result of `work`. Convert InputError and OSError to a failed result, and Waiting to its own."""
    umask = os.umask(0o022)  # With that of a hardened login, services could not read their files.
    try:
        result = work(host, params)
    except Waiting as wait:
        return wait.result
    except InputError as error:
        failure = {"failed": True, "msg": str(error), "problems": [problem._asdict() for problem in error.problems]}
        return {**failure, "refuses": True} if isinstance(error, RefusalError) else failure
    except OSError as error:
        return {"failed": True, "msg": f"{error.filename or 'the host'}: {error.strerror or error}"}
    finally:
        os.umask(umask)
    return {"msg": "the input has errors", **result} if result.get("failed") else {"changed": False, **result}


def printable(failure: Result) -> dict[str, Any]:
    """Return a failed result that controls no terminal and no CI server, because Ansible prints all of it."""
    texts = {key: escaped(failure[key]) for key in ("msg", "problems") if key in failure}
    return {**without_commands(failure), **texts}
