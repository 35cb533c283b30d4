"""install_python.py VERSION DIRECTORY installs that Python from conda-forge, for a machine whose own is too old."""

from __future__ import annotations

import asyncio
import shutil
import sys
import tempfile
from pathlib import Path

import rattler
from quorum_assets.console import say
from quorum_assets.downloads import with_retries


async def install(version: str, directory: Path, scratch: Path) -> Path:
    records = await rattler.solve(
        ["conda-forge"],
        [f"python={version}", "pip"],
        gateway=rattler.Gateway(scratch),
        virtual_packages=rattler.VirtualPackage.detect(),
    )
    await rattler.install(records, directory, cache_dir=scratch, show_progress=False)
    return directory


def main(version: str, directory: Path) -> int:
    say(f"installing Python {version} from conda-forge")
    directory.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directory.parent) as scratch:
        if with_retries("conda-forge", lambda: asyncio.run(install(version, directory, Path(scratch))), (Exception,)):
            return 0
    shutil.rmtree(directory, ignore_errors=True)
    return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
