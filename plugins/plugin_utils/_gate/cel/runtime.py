# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate CEL in a process of its own, which starts on first use.

A short expression can double a string forty times. The library has no limit for that, but a process has.
"""

from __future__ import annotations

import atexit
import json
import os
import signal
import sys
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ....module_utils._kube.api.cel import NO_RUNTIME, EvaluationError, NotEvaluatedError

MAX_MEMORY_MIB = 512
MAX_CPU_SECONDS = 5  # for one expression
_MAX_RESULT_LENGTH = 64 * 1024
_OVER_BUDGET = f"it needs more than {MAX_MEMORY_MIB} MiB or {MAX_CPU_SECONDS} seconds"
_PROGRAM = f"import sys; sys.path[:] = sys.argv[1:]; from {__name__} import serve; serve()"
_SYSTEM_LIBRARIES = ("/home/linuxbrew/.linuxbrew", "/lib", "/lib64", "/nix/store", "/usr")  # for extension modules
_ERRORS = {error.__name__: error for error in (EvaluationError, NotEvaluatedError)}

_evaluators: dict[int, _Evaluator] = {}  # by the ID of their parent, because the gate forks
_over_budget: set[str] = set()


def evaluate(expression: str, variables: Mapping[str, Any]) -> bool | str:
    """Return the result of an expression whose variables are JSON values, in which a `Literal` may appear.

    Raise `EvaluationError` if it fails in the API server, too, and `NotEvaluatedError` after any other failure.
    """
    if expression in _over_budget:
        raise NotEvaluatedError(_OVER_BUDGET)
    if os.getpid() not in _evaluators:
        _evaluators[os.getpid()] = _Evaluator()
    try:
        result = _evaluators[os.getpid()].ask(expression, variables)
    except (BrokenPipeError, json.JSONDecodeError):
        _evaluators.pop(os.getpid()).stop()
        _over_budget.add(expression)
        raise NotEvaluatedError(_OVER_BUDGET) from None
    if isinstance(result, Exception):
        raise result
    return result


def is_installed() -> bool:
    """Return whether the CEL library is installed."""
    from importlib.util import find_spec

    return find_spec("cel_expr_python") is not None


class _Evaluator:
    """A process that runs `serve`. It ends when its parent does."""

    def __init__(self) -> None:
        from subprocess import PIPE

        from ..sandbox.kernel import Access
        from ..sandbox.launcher import launch

        if not is_installed():
            raise NotEvaluatedError(NO_RUNTIME)
        collections = __file__.rsplit(os.sep, __name__.count(".") + 1)[0]  # Ansible does not add it to sys.path.
        plugins = __file__.rsplit(os.sep, __name__.partition(".plugins.")[2].count(".") + 1)[0]  # It may be a link.
        # The current directory is the checkout of a stranger, who can name a file after any module.
        paths = [collections, *(path for path in sys.path if os.path.isabs(path) and path != os.getcwd())]
        collection = os.path.dirname(plugins)
        access = Access(read=[*paths, collection, plugins, sys.prefix, sys.base_prefix, *_SYSTEM_LIBRARIES])
        variables = {name: os.environ[name] for name in ["LD_LIBRARY_PATH"] if name in os.environ}
        command = [sys.executable, "-I", "-c", _PROGRAM, *paths]
        self._process: Any = launch(command, access, (PIPE, PIPE, None), MAX_MEMORY_MIB, variables)
        atexit.register(self.stop)
        if not (self._process.stdout and self._process.stdout.read(1)):
            raise OSError(f"the CEL runtime does not start in {sys.executable}")

    def ask(self, *arguments: Any) -> bool | str | Exception:
        import pickle

        self._process.stdin.write(pickle.dumps(arguments))
        self._process.stdin.flush()
        error, result = json.loads(self._process.stdout.readline())  # With pickle, the process could run code here.
        return _ERRORS[error](result) if error else result

    def stop(self) -> None:
        with suppress(BrokenPipeError), self._process:
            self._process.kill()


def serve() -> None:
    """Answer the requests on standard input. Any failure ends the process."""
    import pickle

    from . import library

    requests, responses = sys.stdin.buffer, sys.stdout.buffer
    responses.write(b"\n")  # The start has succeeded.
    while True:
        responses.flush()
        expression, variables = pickle.load(requests)  # noqa: S301 - written by `ask`
        signal.setitimer(signal.ITIMER_PROF, MAX_CPU_SECONDS)
        try:
            error, result = "", library.evaluate(expression, variables)
        except (EvaluationError, NotEvaluatedError) as failure:
            error, result = type(failure).__name__, str(failure)
        answer = [error, result[:_MAX_RESULT_LENGTH] if isinstance(result, str) else result]
        responses.write(json.dumps(answer).encode() + b"\n")
