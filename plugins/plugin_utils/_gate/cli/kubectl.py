# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a server-side dry run through the real kubectl, which builds the same patches as the later `kubectl apply`."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.objects import Object

PARALLEL_REQUESTS = 4
TIMEOUT_SECONDS = 120
_CODES = {"BadRequest": 400, "Forbidden": 403, "InternalError": 500, "Invalid": 422, "NotFound": 404}
_REJECTION = re.compile(
    r"Error from server(?: \((\w+)\))?: |(?=The .* is invalid)|error: (?=Apply failed|resource mapping)"
)
# kubectl and the API server quote the patch, which may contain a secret.
_QUOTED = re.compile(
    r'(?s)^.*error when \w+ "STDIN": |patch: Invalid value: ".*": (?=strict)|\nPlease review the fields.*'
)


def dry_run(access: Sequence[str], arguments: Mapping[str, Any], _check_mode: bool) -> Mapping[str, Any]:
    """Stand in for kubernetes.core.k8s in check mode, with its arguments and results. `access` are flags of kubectl.

    Raise `InputError` if kubectl is missing, or fails without a response of the API server.
    """
    if (program := shutil.which("kubectl")) is None:
        raise InputError([Problem("dry_run", "kubectl is not installed", "kubectl in PATH")])
    command = [program, *access, "apply", "--dry-run=server", "--filename=-"]
    if settings := arguments.get("server_side_apply"):
        force = str(settings["force_conflicts"]).lower()
        command += ["--server-side", f"--field-manager={settings['field_manager']}", f"--force-conflicts={force}"]
    with ThreadPoolExecutor(PARALLEL_REQUESTS) as pool:
        results = list(pool.map(partial(_send, command, arguments["namespace"]), arguments["resource_definition"]))
    return {"result": {"results": results}} if len(results) > 1 else results[0]


def _send(command: Sequence[str], namespace: str, manifest: Object) -> Mapping[str, Any]:
    metadata = {**manifest["metadata"], "namespace": manifest["metadata"].get("namespace") or namespace}
    content = json.dumps({**manifest, "metadata": metadata})
    try:
        done = subprocess.run(  # noqa: S603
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
    lines = done.stderr.splitlines()
    warnings = [
        line.removeprefix("Warning: ") for line in lines if re.match("Warning: (?!resource .* is missing the)", line)
    ]
    if done.returncode == 0:
        return {"changed": " unchanged " not in done.stdout, "warnings": warnings}
    output = "\n".join(line for line in lines if not line.startswith("Warning: "))
    return {"error": {"msg": _status(output, manifest), "on_update": "error when patching" in output}}


def _status(output: str, manifest: Object) -> str:
    """Convert the output of kubectl to the message of kubernetes.core."""
    if not (rejection := _REJECTION.search(output)):
        found = "kubectl fails: " + ("(hidden)" if manifest["kind"] == "Secret" else output.strip().split("\n")[-1])
        raise InputError([Problem("dry_run", found, "a response of the API server")])
    if output[rejection.end() :].startswith("resource mapping"):
        return f"Failed to find exact match for {manifest['apiVersion']}.{manifest['kind']} by kind"
    message = " ".join(_QUOTED.sub("", output[rejection.end() :]).split())
    status: dict[str, Any] = {"code": _CODES.get(rejection[1], 422), "message": message}
    if missing := re.fullmatch('namespaces "(.*)" not found', message):
        status["details"] = {"kind": "namespaces", "name": missing[1]}
    return json.dumps(status)
