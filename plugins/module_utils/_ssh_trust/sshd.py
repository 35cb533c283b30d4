# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interpret the effective configuration of sshd, as `sshd -T` prints it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Optional

from .._base.errors import Problem

Settings = Mapping[str, Sequence[str]]


def parse_settings(output: str) -> dict[str, list[str]]:
    """Return the values of each setting by its lowercase name."""
    settings: dict[str, list[str]] = {}
    for line in output.splitlines():
        name, _space, value = line.strip().partition(" ")
        settings.setdefault(name.lower(), []).append(value)
    return settings


def login_problems(settings: Settings, user: str) -> list[Problem]:
    """Return the settings that prevent `user` from logging in with a key."""
    problems: list[Problem] = []
    if _first(settings, "pubkeyauthentication") == "no":
        problems.append(Problem("sshd: PubkeyAuthentication", "no", "yes; logins between the hosts use keys"))
    root = _first(settings, "permitrootlogin")
    if user == "root" and root in ("no", "forced-commands-only"):
        expected = "prohibit-password or yes, or another ssh_trust_user"
        problems.append(Problem("sshd: PermitRootLogin", f"{root}; root cannot log in to this host", expected))
    allowed = _patterns(settings, "allowusers")
    if allowed and not _matches(user, allowed):
        problems.append(Problem("sshd: AllowUsers", " ".join(allowed), f"a list that includes {user}"))
    denied = [pattern for pattern in _patterns(settings, "denyusers") if "@" not in pattern]
    if _matches(user, denied):
        problems.append(Problem("sshd: DenyUsers", " ".join(denied), f"a list without {user}"))
    return problems


def authorized_keys_path(settings: Settings, user: str, home: str) -> Optional[str]:
    """Return the first AuthorizedKeysFile in the home directory, or None."""
    for pattern in " ".join(settings.get("authorizedkeysfile", [".ssh/authorized_keys"])).split():
        path = pattern.replace("%%", "\0").replace("%h", home).replace("%u", user).replace("\0", "%")
        path = path if path.startswith("/") else f"{home}/{path}"
        if path.startswith(f"{home}/"):
            return path
    return None


def key_file_problems(settings: Settings, user: str, home: str) -> list[Problem]:
    """Return a problem if sshd reads no authorized keys in the home directory."""
    if authorized_keys_path(settings, user, home):
        return []
    expected = f"a file in the home directory of {user}"
    return [Problem("sshd: AuthorizedKeysFile", " ".join(settings["authorizedkeysfile"]), expected)]


def port(settings: Settings) -> Optional[int]:
    """Return the first port that sshd listens on."""
    value = _first(settings, "port")
    return int(value) if value and value.isdigit() else None


def revoked_keys_path(settings: Settings) -> Optional[str]:
    """Return the RevokedKeys file, or None."""
    value = _first(settings, "revokedkeys")
    return None if value in (None, "none", "") else value


def _first(settings: Settings, name: str) -> Optional[str]:
    return next(iter(settings.get(name, ())), None)


def _patterns(settings: Settings, name: str) -> list[str]:
    return [pattern for value in settings.get(name, ()) for pattern in value.split()]


def _matches(user: str, patterns: Sequence[str]) -> bool:
    return any(fnmatchcase(user, pattern.partition("@")[0]) for pattern in patterns)
