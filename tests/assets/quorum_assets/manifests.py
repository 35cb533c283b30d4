"""Upstream's manifests of the add-ons. Their Go modules have the same bytes as their repositories."""

from __future__ import annotations

import shutil
from pathlib import Path

from quorum_assets.golang import module_directory, toolchain
from quorum_assets.projects import ADDONS


def save(folder: Path, cache: Path) -> None:
    """Copy the manifests of each add-on into a subdirectory NAME-VERSION, unless that exists."""
    folder.mkdir(exist_ok=True)
    for project in ADDONS:
        saved = folder / f"{project.name}-{project.version}"
        if project.manifests and not saved.exists():
            module, directory = project.manifests
            origin = module_directory(folder, toolchain(cache), module, project.version) / directory
            unfinished = folder / f".{saved.name}.new"
            shutil.copytree(origin, unfinished, copy_function=shutil.copyfile, dirs_exist_ok=True)
            unfinished.replace(saved)
