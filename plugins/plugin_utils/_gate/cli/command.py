# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kubectl-gate`: convert flags to the options of the action `manifest`, run the gate, and print a report."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import sys
from argparse import Namespace
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, TextIO

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.log_text import one_line
from ....module_utils._base.text import plural
from ....module_utils._input.manifests import StandardInput, files_at
from ....module_utils._input.processes import usable_cores
from ....module_utils._kube.results.gate import GateResult
from ..releases.budget import MAX_INPUT_MIB
from ..releases.files import CHART_FILE, KUSTOMIZATION_FILES, escaping_links
from ..reports import FORMATS, text
from ..request.options import GATE_ARGUMENT_SPEC, GateOptions
from ..run import Detail, run_gate
from .arguments import VERBS, build_parser
from .progress import progress_line

if TYPE_CHECKING:
    from ..apply.apply import Send

ACCEPTED, REJECTED, UNUSABLE, INCOMPLETE = 0, 1, 2, 3
MAX_PROCESSES = 8
_FLAGS = {**{name: "--" + name.replace("_", "-") for name in GATE_ARGUMENT_SPEC}, "src": "-f", "definition": "-f -"}
_FLAGS["set_values"] = "--set"
_EXPECTED = {
    "chart": "--chart",
    "drain": "--drain",
    "snapshot, cluster_objects, or access to a live cluster": "--snapshot, --context, --kubeconfig or --live",
    "access through kubeconfig, context or host": "a cluster in which `kubectl get nodes` works",
    "a user who may list all nodes and pods; or else snapshot, or for manifest, live: false": (
        "a user who may list all nodes and pods; or else --snapshot"
    ),
}


def run(argv: Sequence[str]) -> int:
    """Return the exit code. Only the report goes to standard output. Invalid flags raise `SystemExit`."""
    if argv and argv[0] in VERBS:
        return _run_verb(argv[0], argv[1:])
    parser = build_parser()
    flags = parser.parse_args(argv)
    if flags.version:
        _write(sys.stdout, f"kubectl-gate {_version()}\n")
        return ACCEPTED
    has_input = flags.filename or flags.kustomize or flags.chart or flags.policy_test or flags.drain
    if not has_input and flags.survive is None:
        parser.error("no manifests (expected -f PATH, -f -, -k DIR or --chart DIR; see --help)")
    if flags.force_conflicts and not flags.server_side:
        parser.error("--force-conflicts without --server-side (expected both, as in kubectl)")
    try:
        problems: list[Problem] = []
        options = _options(flags, problems)
        names = {**_FLAGS, "fetch": _fetch_command(flags)}
        with progress_line(sys.stderr) as show:
            options = options._replace(schedule=options.schedule._replace(progress=show))
            outcome = run_gate(options, _dry_run(flags), problems=problems, detail=_detail(flags), flags=names)
        _write(sys.stderr, "".join(f"warning: {one_line(each)}\n" for each in outcome.warnings))
        _write(sys.stdout, _render(outcome.result, flags))
    except Exception as error:  # Python would end with the exit code of a rejected release.
        errors = _messages(error)
    else:
        errors = outcome.report_failures
        if not (errors or outcome.result.unreadable):
            if outcome.result.has_errors:
                return REJECTED
            return ACCEPTED if outcome.passed else INCOMPLETE
    return _fail(errors)


def _run_verb(verb: str, argv: Sequence[str]) -> int:
    from .verbs import run_verb

    try:
        output = run_verb(verb, argv)
        _write(sys.stderr, "".join(f"warning: {one_line(warning)}\n" for warning in output.warnings))
        _write(sys.stdout, output.text)
    except Exception as error:
        return _fail(_messages(error))
    return REJECTED if output.has_problems else ACCEPTED


def _messages(error: Exception) -> list[str]:
    if isinstance(error, InputError):
        return [str(_with_flags(problem)) for problem in error.problems]
    return [str(error) if isinstance(error, OSError) else _unexpected(error)]


def _fail(errors: Sequence[str]) -> int:
    with suppress(OSError):
        _write(sys.stderr, "".join(f"error: {one_line(each)}\n" for each in errors))
    return UNUSABLE


def _fetch_command(flags: Namespace) -> str:
    """Return the command that checks the same paths with their remote sources. Other flags may have credentials."""
    words = ["kubectl", "gate", "-R"] if flags.recursive else ["kubectl", "gate"]
    given = {"-f": flags.filename, "-k": flags.kustomize, "--chart": [flags.chart], "--values": flags.values}
    for flag, paths in given.items():
        for path in filter(None, paths or ()):
            words += [flag, path]
    return f"`{shlex.join([*words, '--fetch'])}`"


def _unexpected(error: Exception) -> str:
    """Name the place, but not the message, which may quote a Secret."""
    from traceback import extract_tb

    frame = extract_tb(error.__traceback__)[-1]
    place = f"{os.path.basename(frame.filename)}:{frame.lineno}"
    return f"the gate failed with {type(error).__name__} in {place}; please report this as a bug"


def _options(flags: Namespace, problems: list[Problem]) -> GateOptions:
    # Like kubectl, accept several paths separated by commas.
    paths: list[str] = []
    for given in flags.filename or ():
        paths += [given] if os.path.exists(given) else given.split(",")
    if links := list(escaping_links({**vars(flags), "src": paths})):
        raise InputError(links)
    src = [
        file for path in paths if path != "-" for file in ([path] if flags.recursive else _top_level(path, problems))
    ]
    src += _kustomizations(flags.kustomize or (), problems)
    if problems and not src:
        raise InputError(problems)
    params = {name: spec.get("default") for name, spec in GATE_ARGUMENT_SPEC.items()}
    params.update((name, value) for name, value in vars(flags).items() if name in params and value is not None)
    params.update(
        src=src,
        definition=_standard_input() if "-" in paths else None,
        kustomize=bool(flags.kustomize),
        server_side_apply={"force_conflicts": True} if flags.force_conflicts else None,
        feature_gates=dict(flags.feature_gates or ()),
        mirrors=dict(flags.mirrors or ()),
        pod_template_paths=dict(flags.pod_template_paths or ()),
        live=flags.live or flags.context is not None or flags.kubeconfig is not None or None,
    )
    options = GateOptions.from_params(params)._replace(
        infers_namespace=flags.namespace is None,
        listed_directories=[path for path in paths if os.path.isdir(path) and path not in src],
        is_thorough=flags.verbose,
        trusts_repository=flags.trust_repository,
        processes=min(usable_cores(), MAX_PROCESSES),
    )
    return _with_context(options, flags, problems) if options.cluster.live else options


def _standard_input() -> StandardInput:
    """Read only enough to exceed the budget."""
    return StandardInput(sys.stdin.buffer.read((MAX_INPUT_MIB << 20) + 1) if sys.stdin else b"")


def _with_context(options: GateOptions, flags: Namespace, problems: list[Problem]) -> GateOptions:
    """As in kubectl, the context also has the default namespace."""
    from ....module_utils._kube_api.kube_api import connect, kubectl_access

    access = kubectl_access(flags.kubeconfig, flags.context)
    try:
        with connect(access) as client:
            context = client.context
    except InputError as error:
        raise InputError([*problems, *error.problems]) from None
    manifests = options.manifests._replace(namespace=flags.namespace or context.namespace or "default")
    return options._replace(cluster=options.cluster._replace(access=access), manifests=manifests)


def _dry_run(flags: Namespace) -> Send | None:
    if flags.dry_run != "server":
        return None
    from .kubectl import dry_run

    access = {"context": flags.context, "kubeconfig": flags.kubeconfig}
    return partial(dry_run, [f"--{name}={value}" for name, value in access.items() if value is not None])


def _top_level(path: str, problems: list[Problem]) -> list[str]:
    """Replace a directory by its own files, as kubectl does without -R, but never skip the others silently."""
    files = list(files_at(path)) if os.path.isdir(path) else []
    own = [file for file in files if file == os.path.join(path, os.path.basename(file))]
    markers = (os.path.join(path, name) for name in (CHART_FILE, *KUSTOMIZATION_FILES))
    # These decide about their subdirectories. `flux bootstrap` creates flux-system in the directory of a cluster.
    if own == files or any(each in own for each in markers) or os.path.isdir(os.path.join(path, "flux-system")):
        return [path]
    if own:
        skipped = plural(len(files) - len(own), "file")
        _write(sys.stderr, f"warning: skipped {skipped} in subdirectories of {one_line(path)}; add -R to check all\n")
    else:
        problems.append(Problem("-f", f"{path} has manifests only in subdirectories", "-R to read them"))
    return own


def _kustomizations(directories: Sequence[str], problems: list[Problem]) -> Iterator[str]:
    for directory in directories:
        files = (os.path.normpath(os.path.join(directory, name)) for name in KUSTOMIZATION_FILES)
        if file := next(filter(os.path.isfile, files), None):
            yield file
        else:
            problems.append(Problem("-k", f"{directory} is not a kustomization", "a directory with kustomization.yaml"))


def _with_flags(problem: Problem) -> Problem:
    """Replace options such as `src[0]` or `feature_gates.Name` by their flags. A file such as `policy.yml` stays."""
    place = re.sub(r"^(feature_gates|pod_template_paths)\.", r"\1: ", problem.place)
    place = re.sub(r"^(\w+)(\[\d+\])?(?=$|: )", lambda match: _FLAGS.get(match[1], match[0]), place)
    return Problem(place, problem.found, _EXPECTED.get(problem.expected, problem.expected))


def _detail(flags: Namespace) -> Detail:
    if flags.output == "html":
        return Detail.PAGE
    if flags.output == "json":
        return Detail.TEXT
    return Detail.LINES if flags.verbose or flags.output else Detail.BRIEF


def _render(result: GateResult, flags: Namespace) -> str:
    if flags.output not in (None, "text"):
        return FORMATS[flags.output].render(result)
    render = text.render_brief if _detail(flags) is Detail.BRIEF else text.render
    terminal = sys.stdout is not None and sys.stdout.isatty()
    color = terminal and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
    return render(result, color, shutil.get_terminal_size((100, 0)).columns)


def _write(stream: TextIO | None, content: str) -> None:
    """Write UTF-8 in any locale. A closed stream or a reader that stops early does not change the exit code."""
    if stream is None:
        return
    with suppress(BrokenPipeError):
        stream.buffer.write(content.encode(errors="backslashreplace"))
        stream.buffer.flush()


def _version() -> str:
    from importlib.metadata import PackageNotFoundError, version

    try:
        return version("quorum-kube")
    except PackageNotFoundError:
        return "(not installed with pip)"
