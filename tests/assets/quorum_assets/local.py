"""Binaries in the directories of KUBERNETES_ASSETS."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

from quorum_assets.console import AssetError
from quorum_assets.downloads import install
from quorum_assets.minors import VERSION

VERSION_ARGUMENTS = {
    "etcdctl": ["version"],
    "etcdutl": ["version"],
    "kubeadm": ["version"],
    "kubectl": ["version", "--client"],
    "containerd-shim-runc-v2": ["-v"],
}


def find(program: str) -> Path | None:
    """Return the binary from the first directory that has it."""
    directories = [Path(text).absolute() for text in os.environ.get("KUBERNETES_ASSETS", "").split(":") if text]
    missing = [str(directory) for directory in directories if not directory.is_dir()]
    if missing:
        raise AssetError(f"KUBERNETES_ASSETS: no such directory: {', '.join(missing)}")
    return next((each / program for each in directories if os.access(each / program, os.X_OK)), None)


def version(program: str) -> str | None:
    """Return the version (`v1.34.3`) that the binary reports; None if it is missing or reports none."""
    binary = find(program)
    if binary is None:
        return None
    command = [str(binary), *VERSION_ARGUMENTS.get(program, ["--version"])]
    try:
        result = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=30, check=False
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise AssetError(f"KUBERNETES_ASSETS: cannot run {binary}: {error}") from None
    match = re.search(VERSION, result.stdout + result.stderr)
    return f"v{match[0]}" if match else None


def sync(cached: Path, wanted: str) -> None:
    """Copy the binary into the cache if it has the wanted version, because the hosts of the lab see only the cache.

    The copy is removed as soon as KUBERNETES_ASSETS no longer has it, so that no later run takes it for a release.
    """
    source = find(cached.name) if version(cached.name) == wanted else None
    if source and source.resolve() == cached.resolve():
        return
    record = cached.with_name(f".{cached.name}.copied-from")
    origin = f"{source} {source.stat().st_mtime_ns}" if source else None
    if origin != (record.read_text() if record.exists() else None):
        cached.unlink(missing_ok=True)
        record.unlink(missing_ok=True)
    if source and origin and not cached.exists():
        cached.parent.mkdir(exist_ok=True)
        record.write_text(origin)
        install(shutil.copyfile(source, cached.with_name(f".{cached.name}.{os.getpid()}")), cached)
