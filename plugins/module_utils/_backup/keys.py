# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a control plane can start with the keys of a backup. A running one does not notice that its files change."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from .._base.x509 import is_key_of
from .._kubeadm.paths import PKI
from .backup import ENCRYPTION_FLAG, Document, SavedFile, required_files

_PAIRS = {f"{PKI}/{name}.key": f"{PKI}/{name}.crt" for name in ("ca", "front-proxy-ca", "etcd/ca")}
_PAIRS[f"{PKI}/sa.key"] = f"{PKI}/sa.pub"
# k8s.io/apiserver pkg/apis/apiserver/validation/validation_encryption.go, 1.34
_KEY_BYTES = {"aescbc": (16, 24, 32), "aesgcm": (16, 24, 32), "secretbox": (32,)}


def unusable_files(
    cluster: Document, files: Iterable[SavedFile], parse: Callable[[str], Any]
) -> Iterator[tuple[str, str]]:
    """Yield the path of each unusable file, and the reason. `parse` reads YAML, and returns {} if it is damaged."""
    texts = {file.path: base64.b64decode(file.content).decode(errors="replace") for file in files}
    for key, public in _PAIRS.items():
        if key in texts and public in texts and not is_key_of(texts[key], texts[public]):
            yield key, f"not the key of {public}, or one of them is damaged"
    path = required_files(cluster.get("apiServer") or {}).get(ENCRYPTION_FLAG, "")
    if path in texts and not _is_encryption_config(parse(texts[path])):
        yield path, "not an EncryptionConfiguration with valid keys"


def _is_encryption_config(config: Any) -> bool:
    try:
        providers = [provider for resource in config["resources"] for provider in resource["providers"]]
        for name, settings in (item for provider in providers for item in provider.items()):
            if name in _KEY_BYTES and settings is not None:
                sizes = {len(base64.b64decode(key["secret"])) for key in settings["keys"]}
                if not sizes or not sizes.issubset(_KEY_BYTES[name]):
                    return False
    except (AttributeError, LookupError, TypeError, ValueError):
        return False
    return bool(providers)
