# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the responses of the Kubernetes API, in which a tenant can nest JSON deeper than Python can read.

The API server keeps up to 10,000 levels in `metadata.managedFields[].fieldsV1`, also in that of a pod template.
It also keeps bytes there that are not valid UTF-8.
"""

from __future__ import annotations

import json
import re
from typing import Any, Union

MAX_DEPTH = 100
_TOKEN = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"|[\[\]{}]')


def parse_response(document: Union[str, bytes]) -> Any:
    """Return the value of a JSON document, or that of `pruned` if Python cannot read it. Raise ValueError."""
    text = document if isinstance(document, str) else document.decode(errors="replace")
    try:
        return json.loads(text)
    except RecursionError:
        return json.loads(pruned(text))


def pruned(document: str) -> str:
    """Return a JSON document with `{}` for what is deeper than MAX_DEPTH."""
    parts, depth, start = [], 0, 0
    for token in _TOKEN.finditer(document):
        first = document[token.start()]
        if first in "[{":
            depth += 1
            if depth == MAX_DEPTH + 1:
                parts += [document[start : token.start()], "{}"]
        elif first in "]}":
            depth -= 1
            if depth == MAX_DEPTH:
                start = token.end()
    return "".join([*parts, document[start:]])
