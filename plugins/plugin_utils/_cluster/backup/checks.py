# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that a new backup will open, and that its keys fit its data."""

from __future__ import annotations

import base64
import posixpath
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import IO

from ansible.errors import AnsibleActionFail

from ....module_utils._backup.backup import ENCRYPTION_FLAG, is_shared_path, required_directories, required_files
from ....module_utils._backup.keys import unusable_files
from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.log_text import one_line
from ....module_utils._etcd.certificates import trusts_other_ca
from ....module_utils._input.yaml_text import parse_yaml
from ..etcd.ca import CertificateAuthority
from . import archive, secret_keys
from .secret_samples import read_samples

# Ansible Vault derives its key with only 10,000 rounds of PBKDF2, so guessing is cheap.
MIN_PASSWORD_LENGTH = 12
_USUAL_DIRECTORIES = ("/var/lib/etcd", "/var/log")


def check_password(password: bytes, previous: Path | None, retype: Callable[[], bytes] | None) -> None:
    """Raise InputError if the password is short or may be mistyped. `retype` prompts for a typed password again."""
    if len(password.decode(errors="replace")) < MIN_PASSWORD_LENGTH:
        expected = f"at least {MIN_PASSWORD_LENGTH} characters, because the backup contains all keys"
        raise InputError([Problem("vault password", "too short", expected)])
    if previous:
        try:
            archive.read(previous, [password])
        except InputError as error:
            expected = "the password of this newest backup; to use another one, add -e kube_backup_new_password=true"
            raise InputError([Problem(str(previous), error.problems[0].found, expected)]) from error
    elif retype and retype() != password:
        raise InputError([Problem("vault password", "not confirmed", "the same input twice, or --vault-password-file")])


def check_snapshot(member: str, snapshot: Mapping[str, object]) -> None:
    """Raise InputError unless the member has returned a version and numbers. A restore sends them to all hosts."""
    problems = [
        Problem(f"{member}: {name} of the snapshot", repr(snapshot.get(name)), "an integer")
        for name in ("revision", "size")
        if not isinstance(snapshot.get(name), int)
    ]
    if not re.fullmatch(r"[0-9]+\.[0-9]+\.[0-9]+", version := str(snapshot.get("version"))):
        problems.append(Problem(f"{member}: version of the snapshot", repr(version), "a version such as 3.6.14"))
    if problems:
        raise InputError(problems)


def check_encryption_keys(host: str, content: archive.Content, samples: Mapping[str, str]) -> None:
    """Raise InputError unless the files from the control plane node `host` decrypt the snapshot's Secrets."""
    _check_keys(
        host, content, samples, f"copy the file from another control plane node, or exclude {host} with --limit"
    )


def check_secrets(content: archive.Content, snapshot: IO[bytes]) -> str:
    """Raise InputError unless the keys of a backup decrypt the Secrets of its snapshot. Return what was checked."""
    samples = read_samples(content.backup.name, snapshot)
    _check_keys(content.backup.name, content, samples, "make a new backup, or verify an earlier one")
    if any(name.startswith("kms:") for name in samples):
        return "not checked: the Secrets that a KMS plugin has encrypted"
    return "its keys decrypt its Secrets" if samples else "it has no encrypted Secret"


def _check_keys(source: str, content: archive.Content, samples: Mapping[str, str], fix: str) -> None:
    path = required_files(content.backup.cluster_configuration.get("apiServer") or {}).get(ENCRYPTION_FLAG)
    config = b"".join(base64.b64decode(file.content) for file in content.files if file.path == path)
    if problems := secret_keys.key_problems(f"{source}:{path or 'kube-apiserver'}", config, samples, fix):
        raise InputError(problems)


def check_saved_keys(content: archive.Content) -> None:
    """Raise InputError unless a control plane can start with the keys in a backup."""
    unusable = unusable_files(content.backup.cluster_configuration, content.files, _parse_yaml)
    expected = "keys that can restore the cluster; set kube_restore_from to an earlier backup"
    if problems := [Problem(f"{content.backup.name}: {path}", reason, expected) for path, reason in unusable]:
        raise InputError(problems)


def checked_paths(content: archive.Content, allowed: Sequence[str]) -> list[str]:
    """Return the paths that a restore writes. Raise InputError if one is unusual, and not below one of `allowed`.

    The flags and volumes in the backup allow nothing, because its author has chosen them, too.
    """
    cluster, name = content.backup.cluster_configuration, one_line(content.backup.name)
    directories = required_directories(cluster)
    if data_dir := (cluster.get("etcd", {}).get("local") or {}).get("dataDir"):
        directories.append(data_dir)
    entries = [(str(file.path), file.mode, False) for file in content.files]
    entries += [(str(path).rstrip("/"), 0, True) for path in directories]
    problems = []
    for path, mode, is_directory in entries:
        place = f"{name}: {one_line(path)}"
        roots = [*filter(None, allowed), *(_USUAL_DIRECTORIES if is_directory else ())]
        if not (path.startswith("/") and path.isprintable() and path == posixpath.normpath(path)):
            problems.append(Problem(place, "not a plain absolute path", "another backup"))
        elif not isinstance(mode, int) or mode & ~0o777:
            problems.append(Problem(place, "a mode with special bits, such as setuid", "another backup"))
        elif not is_shared_path(path) and not any(f"{path}/".startswith(f"{root.rstrip('/')}/") for root in roots):
            expected = "a shared file in /etc/kubernetes; if the control plane needs it, add it to kube_restore_paths"
            problems.append(Problem(place, "an unexpected path", expected))
    if problems:
        raise InputError(problems)
    return [path for path, _mode, _is_directory in entries]


def _parse_yaml(text: str) -> object:
    """Return the first document, or {}. Unlike PyYAML, this parser limits aliases. Its message would quote a key."""
    document = next(parse_yaml(text.encode(), allows_duplicates=True), None)
    return document.value if document and not document.message else {}


def etcd_ca_files(ca: Mapping[str, str], trusted: str) -> dict[str, str]:
    """Return the files of the controller's etcd CA. Raise InputError unless it can sign for a host with `trusted`."""
    expected = "the CA of the running etcd; see docs/team.md"
    if not ca["key"]:
        raise InputError([Problem(ca["key_location"], "missing or unreachable", expected)])
    try:
        bundle = CertificateAuthority(Path(ca["cert_path"]).expanduser(), ca["key"], ca["passphrase"]).bundle
    except (AnsibleActionFail, ValueError) as error:
        raise InputError([Problem("etcd_ca_dir", str(error).partition(" (expected")[0], expected)]) from error
    if trusts_other_ca(trusted, bundle):
        raise InputError([Problem(ca["cert_path"], "a CA that the API servers do not trust", expected)])
    return {"ca.crt": bundle, "ca.key": ca["key"]}
