"""Keeps the bytecode of what Python imports from archives, by the hash of the source.

Ansible sends every module with all that it imports as sources in an archive, which Python compiles anew in every task:
a third of what a task costs on a host, and the scenarios run some ten thousand of them.
"""

from __future__ import annotations

import _imp
import atexit
import functools
import gc
import marshal
import os
import types
import zipimport
from contextlib import suppress

FOLDER = "/var/cache/lab-bytecode"

compile_source = zipimport._compile_source


def kept_or_compiled(path: str, source: bytes, *module: str) -> types.CodeType:
    kept = os.path.join(FOLDER, _imp.source_hash(0, source).hex())
    # A sandboxed service cannot write the cache, nor read what another one has written with its umask.
    with suppress(OSError), open(kept, "rb") as file:
        return marshal.loads(file.read())
    code = compile_source(path, source, *module)  # Python 3.15 also passes the name of the module.
    with suppress(OSError):
        with open(f"{kept}.{os.getpid()}", "wb") as file:
            marshal.dump(code, file)
        os.replace(file.name, kept)
    return code


zipimport._compile_source = kept_or_compiled
# zipimport loads each module twice, first only for its file name.
zipimport._get_module_code = functools.cache(zipimport._get_module_code)
# A module runs for a tenth of a second, too short for garbage collection to pay off.
gc.set_threshold(100_000)
atexit.register(gc.freeze)
