# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a server-side dry run through the real kubectl, which builds the same patches as the later `kubectl apply`."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http import HTTPStatus

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.objects import Object
from ....module_utils._kube.api.workloads import WORKLOADS, flatten_list
from ....module_utils._kube.results.apply import ApiError, ObjectResult
from ..apply.dependencies import lacks_webhook
from ..apply.diffs import with_change
from ..apply.release_changes import POD_DEPENDENCIES
from ..request.options import GateOptions

PARALLEL_REQUESTS = 4
TIMEOUT_SECONDS = 120
RETRY_SECONDS = (0, 0.5, 1, 2)
_CODES = {
    "BadRequest": 400,
    "Forbidden": 403,
    "Invalid": 422,
    "NotFound": 404,
    **dict.fromkeys(("InternalError", "ServerTimeout", "ServiceUnavailable", "Timeout", "TooManyRequests"), 500),
}
_REJECTION = re.compile(
    r"Error from server(?: \((\w+)\))?: |(?=The .* is invalid)|error: (?=Apply failed|resource mapping)"
)
# kubectl and the API server quote the patch, which may contain a secret.
_QUOTED = re.compile(
    r'(?s)^.*error when \w+ "STDIN": |patch: Invalid value: ".*": (?=strict)|\nPlease review the fields.*'
)


def dry_run(
    access: Sequence[str], objects: Sequence[ObjectResult], options: GateOptions, _check: bool
) -> Iterator[ObjectResult]:
    """A `Send` for dry runs. `access` are flags of kubectl.

    Raise `InputError` if kubectl is missing, or fails without a response of the API server.
    """
    if (program := shutil.which("kubectl")) is None:
        raise InputError([Problem("dry_run", "kubectl is not installed", "kubectl in PATH")])
    command = [program, *access, "apply", "--dry-run=server", "--filename=-"]
    getter = [program, *access, "get", "--filename=-", "--ignore-not-found", "--output=json"]
    if (method := options.apply_method) and not method.annotates:
        # Forced server-side apply comes closest to a tool that patches without the annotation, such as Helm 3.
        force = str(method.forces_conflicts or not method.server_side).lower()
        command += ["--server-side", f"--field-manager={method.manager}", f"--force-conflicts={force}"]
    with ThreadPoolExecutor(PARALLEL_REQUESTS) as pool:
        for start in range(0, len(objects), PARALLEL_REQUESTS):  # The caller stops after the timeout of a webhook.
            batch = objects[start : start + PARALLEL_REQUESTS]
            yield from list(pool.map(partial(_send, command, getter, options.manifests.namespace), batch))


def _send(command: Sequence[str], getter: Sequence[str], namespace: str, sent: ObjectResult) -> ObjectResult:
    """Repeat after a server error. A lasting one is no verdict on the object, unless a webhook has caused it."""
    for pause in RETRY_SECONDS:
        time.sleep(pause)
        result = _apply(command, getter, namespace, sent)
        if not result.error or result.error.code < HTTPStatus.INTERNAL_SERVER_ERROR or lacks_webhook(result):
            return result
    found = f"the API server fails for {sent.subject.title}: {result.error and result.error.message}"
    raise InputError([Problem("dry_run", found, "a working API server")])


def _apply(command: Sequence[str], getter: Sequence[str], namespace: str, sent: ObjectResult) -> ObjectResult:
    """The result for a workload, or for an object that its pods depend on, has the returned object and a diff."""
    manifest = sent.manifest
    metadata = {**manifest["metadata"], "namespace": manifest["metadata"].get("namespace") or namespace}
    content = json.dumps({**manifest, "metadata": metadata})
    is_compared = manifest["kind"] in WORKLOADS or manifest["kind"] in POD_DEPENDENCIES
    found = _run(getter, content).stdout if is_compared else ""
    stored = list(flatten_list(json.loads(found))) if found else []
    done = _run([*command, "--output=json"] if is_compared else command, content)
    lines = done.stderr.splitlines()
    warnings = [
        line.removeprefix("Warning: ") for line in lines if re.match("Warning: (?!resource .* is missing the)", line)
    ]
    if done.returncode == 0 and is_compared:
        return with_change(sent, stored[0] if stored else {}, json.loads(done.stdout))._replace(warnings=warnings)
    if done.returncode == 0:
        return sent._replace(changed=" unchanged " not in done.stdout, warnings=warnings)
    output = "\n".join(line for line in lines if not line.startswith("Warning: "))
    return sent._replace(error=_error(output, manifest))


def _run(command: Sequence[str], content: str) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(  # noqa: S603
            command,
            input=content,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise InputError(
            [Problem("dry_run", "kubectl does not end", f"a response in {TIMEOUT_SECONDS} seconds")]
        ) from None


def _error(output: str, manifest: Object) -> ApiError:
    """Return the API server's Status, of which kubectl prints only the reason and the message."""
    if not (rejection := _REJECTION.search(output)):
        found = "kubectl fails: " + ("(hidden)" if manifest["kind"] == "Secret" else output.strip().split("\n")[-1])
        raise InputError([Problem("dry_run", found, "a response of the API server")])
    if output[rejection.end() :].startswith("resource mapping"):
        return ApiError.for_unknown_kind(manifest)
    message = " ".join(_QUOTED.sub("", output[rejection.end() :]).split())
    missing = re.fullmatch('namespaces "(.*)" not found', message)
    details = {"kind": "namespaces", "name": missing[1]} if missing else {}
    # The errors of etcd have no reason.
    code = 500 if message.startswith(("etcdserver: ", "rpc error: ")) else _CODES.get(rejection[1], 422)
    return ApiError(message, code, details, on_update="error when patching" in output)
