# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the encrypted Secrets in the etcd snapshot of a backup. No plain text touches the disk of the controller."""

from __future__ import annotations

import os
import struct
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import IO, Any

from ....module_utils._backup.backup import CHUNK_BYTES
from ....module_utils._base.errors import InputError, Problem

with suppress(ImportError):  # ansible-core depends on it; only the import test of ansible-test runs without it
    from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

_READER = Path(__file__).parents[4] / "roles/etcd/files/etcd_snapshot.py"
_BLOCK_BYTES = 16


def read_samples(name: str, snapshot: IO[bytes]) -> dict[str, str]:
    """Return the `secret_samples` that an etcd member would report. Raise InputError if the database is corrupt.

    The reader jumps between pages, and a snapshot can exceed the memory. So a temporary file has it, encrypted in
    counter mode with a key that only this call knows.
    """
    reader: dict[str, Any] = {"__name__": __name__}
    exec(_READER.read_text(encoding="utf-8"), reader)  # noqa: S102  # Ansible's import hook breaks runpy for this path.
    key = os.urandom(32)

    def cipher(block: int) -> Any:
        return Cipher(algorithms.AES(key), modes.CTR(block.to_bytes(_BLOCK_BYTES, "big"))).encryptor()

    with tempfile.TemporaryFile() as file:

        def read(size: int, offset: int) -> bytes:
            block, skipped = divmod(offset, _BLOCK_BYTES)
            return bytes(cipher(block).update(os.pread(file.fileno(), skipped + size, offset - skipped))[skipped:])

        file.writelines(map(cipher(0).update, iter(lambda: snapshot.read(CHUNK_BYTES), b"")))
        file.flush()
        try:
            history = reader["Database"](read, os.fstat(file.fileno()).st_size).bucket(b"key")
            return dict(reader["secret_samples"](value for _key, value in history))
        except (LookupError, OverflowError, RecursionError, ValueError, struct.error):
            raise InputError([Problem(name, "a corrupt etcd snapshot", "another backup")]) from None
