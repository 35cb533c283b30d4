"""Binaries from the packages of conda-forge. py-rattler reads the index and the archives, so conda is not needed."""

from __future__ import annotations

import asyncio
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from quorum_assets.console import AssetError, say
from quorum_assets.downloads import agreed, arch, download, install, with_retries

PLATFORMS = {"amd64": "linux-64", "arm64": "linux-aarch64"}
INDEX_TIMEOUT_SECONDS = 60


@dataclass
class CondaPackages:
    """The packages of one project. `packages` maps each binary to the package that has it in `bin`."""

    packages: Mapping[str, str]
    channel: str = "conda-forge"

    def versions(self) -> list[str]:
        """Return the versions (`v1.34.3`) that every package has; none if the channel is unreachable."""
        found = {version for _package, version in self._records}
        return [each for each in found if all((package, each) in self._records for package in self.packages.values())]

    def install(self, version: str, programs: Sequence[str], folder: Path) -> None:
        """Install binaries of one of `versions()` into the directory, verified with the checksums of the index."""
        from rattler.package_streaming import extract

        for package in dict.fromkeys(self.packages[program] for program in programs):
            record = self._records[package, version]
            archive = folder / f".{record.file_name}"
            download(record.url, archive, agreed(record.url, record.sha256.hex()))
            with tempfile.TemporaryDirectory(prefix=".package-", dir=folder) as scratch:
                extract(archive, Path(scratch))
                for program in (each for each in programs if self.packages[each] == package):
                    binary = Path(scratch, "bin", program)
                    if not binary.exists():
                        raise AssetError(f"{record.file_name} does not contain bin/{program}")
                    install(binary, folder / program)
            archive.unlink()

    @cached_property
    def _records(self) -> dict[tuple[str, str], Any]:
        """The index entry of the newest build, by package and version."""
        from rattler import Gateway
        from rattler.exceptions import GatewayError

        say(f"reading the package index of {self.channel}")
        names = sorted(set(self.packages.values()))

        def read_index() -> Any:
            with tempfile.TemporaryDirectory() as scratch:
                query = Gateway(Path(scratch)).query([self.channel], [PLATFORMS[arch()]], names, recursive=False)
                return asyncio.run(asyncio.wait_for(query, INDEX_TIMEOUT_SECONDS))

        indexes = with_retries(self.channel, read_index, (GatewayError, TimeoutError)) or []
        records = sorted((each for index in indexes for each in index), key=lambda each: each.build_number)
        return {(each.name.normalized, f"v{each.version}"): each for each in records}
