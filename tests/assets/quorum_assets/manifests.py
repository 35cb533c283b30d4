"""Upstream's manifests of the add-ons. Their Go modules have the same bytes as their repositories."""

from __future__ import annotations

import shutil
from pathlib import Path

from quorum_assets.golang import module_directory, toolchain
from quorum_assets.projects import ADDONS, LOCAL_PATH, LOCAL_PATH_PIN


def save(folder: Path, cache: Path) -> None:
    """Copy the manifests of each add-on into a subdirectory NAME-VERSION, with the tag that the collection pins."""
    folder.mkdir(exist_ok=True)
    for project in ADDONS:
        pin = LOCAL_PATH_PIN if project is LOCAL_PATH else project.version
        saved = folder / f"{project.name}-{pin}"
        if project.manifests and not saved.exists():
            module, directory = project.manifests
            origin = module_directory(folder, toolchain(cache), module, project.version) / directory
            unfinished = folder / f".{saved.name}.new"
            shutil.copytree(origin, unfinished, copy_function=shutil.copyfile, dirs_exist_ok=True)
            for path in unfinished.glob("*.yaml"):
                path.write_bytes(path.read_bytes().replace(f":{project.version}".encode(), f":{pin}".encode()))
            unfinished.replace(saved)
