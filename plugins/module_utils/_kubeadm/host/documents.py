# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write YAML documents that have a `kind`. kubectl does that, because hosts need not have a YAML library."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Optional

from ..._linux.host import CommandResult, Host
from .kubectl import WAIT_SECONDS, run_kubectl

_END_KIND = "EndOfText"
_END = f"\n---\napiVersion: quorum.kube/v1\nkind: {_END_KIND}\n---\n"
_CONVERTED: dict[str, dict[str, str]] = {}
"""The JSON of each text that this process has converted, by `Host.root`. Several checks read the same files."""


def parse_yaml(host: Host, text: str) -> dict[str, Any]:
    """Return a document. Raise OSError or ValueError."""
    return dict(json.loads(as_json(host, text, check=True).stdout))


def parse_document(host: Host, text: str) -> dict[str, Any]:
    """Return a document. A damaged one counts as empty."""
    try:
        return dict(json.loads(as_json(host, text).stdout)) if text else {}
    except ValueError:
        return {}


def is_damaged(host: Host, text: str) -> bool:
    """Return whether kubectl rejects a text. Another exit code than 1 means that it has not run to its end."""
    return as_json(host, text).rc == 1


def as_yaml(host: Host, text: str, patch: Optional[Mapping[str, Any]] = None) -> str:
    """Return a document as YAML, with a JSON merge patch (RFC 7386). Raise OSError."""
    return _patch(host, text, patch or {}, "yaml", check=True).stdout


def as_json(host: Host, text: str, check: bool = False) -> CommandResult:
    """Print the documents of a text as JSON, one after the other."""
    converted = _CONVERTED.setdefault(host.root, {})
    if text in converted:
        return CommandResult(0, converted[text], "")
    result = _patch(host, text, {}, "json", check)
    if not result.rc:
        converted[text] = result.stdout
    return result


def convert_together(host: Host, texts: Iterable[str]) -> None:
    """Start one kubectl for texts that are about to be parsed. If it fails, each is converted alone, with its error."""
    converted = _CONVERTED.setdefault(host.root, {})
    # kubectl reads its whole input as JSON if that begins with a brace.
    new = [text for text in dict.fromkeys(texts) if text not in converted and text.lstrip()[:1] not in ("", "{")]
    if len(new) < 2:
        return
    result = _patch(host, _END.join(text.removesuffix("\n") for text in new), {}, "json", check=False)
    outputs = [""]
    with suppress(ValueError):
        for document in json_documents(result.stdout):
            if document.get("kind") == _END_KIND:
                outputs.append("")
            else:
                outputs[-1] += json.dumps(document)
        if not result.rc and len(outputs) == len(new) and all(outputs):
            converted.update(zip(new, outputs))


def json_documents(text: str) -> Iterator[dict[str, Any]]:
    """Yield the documents in the output of `as_json`."""
    while text := text.strip():
        document, end = json.JSONDecoder().raw_decode(text)
        yield document
        text = text[end:]


def _patch(host: Host, text: str, patch: Mapping[str, Any], output: str, check: bool) -> CommandResult:
    flags = ["--local", "--filename=-", "--type=merge", f"--patch={json.dumps(patch)}", f"--output={output}"]
    return run_kubectl(host, os.devnull, ["patch", *flags], stdin=text, timeout=WAIT_SECONDS, check=check)
