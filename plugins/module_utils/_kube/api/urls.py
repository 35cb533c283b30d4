# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hide the credentials in a URL, even in one that cannot be parsed."""

from __future__ import annotations

import re

_MASK = "xxxxx"  # as in Go's URL.Redacted
_MIN_TOKEN_LENGTH = 16
# kustomize reads the revision of a Git URL from `ref` or `version`.
_PARAMETER = r"([?&#](?!(?:ref|version)=[\w./+-]+(?:[&#]|$))[^?&#=]*=)[^&#]+"


def without_credentials(url: str) -> str:
    """Return the URL without its password, a token in place of the user, and all parameters but a revision."""
    head, at, tail = url.rpartition("@")
    scheme = match[0] if (match := re.match(r"[^:/]*:?//", head)) else ""
    user, colon, _password = head.removeprefix(scheme).partition(":")
    user = user if len(user) < _MIN_TOKEN_LENGTH else _MASK
    return re.sub(_PARAMETER, rf"\1{_MASK}", f"{scheme}{user}{colon and colon + _MASK}{at}{tail}")
