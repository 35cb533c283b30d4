"""Generates the reference of the plugins and roles with antsibull-docs."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import yaml

from quorum_docs import GALAXY, ROOT

# The defaults lead to Ansible Galaxy, where the collection is not published.
SETTINGS = """
collection_url = {
    * = "../install.html"
}
collection_install = {
    * = "ansible-galaxy collection install ./YOUR_CLONE"
}
"""
# The other entry points of a role can change in any version.
ENTRY_POINTS = ("main", "uninstall")


def write_reference(directory: Path) -> None:
    """Write the pages into a new directory."""
    directory.mkdir(mode=0o700)
    with tempfile.TemporaryDirectory() as tree:
        _copy_public_parts(Path(tree, "ansible_collections/quorum/kube"))
        settings = Path(tree, "antsibull.cfg")
        settings.write_text(SETTINGS, encoding="utf-8")
        options = ["--use-current", "--squash-hierarchy", "--fail-on-error", "--dest-dir", directory]
        subprocess.run(
            ["antsibull-docs", "--config-file", settings, "collection", *options, "quorum.kube"],
            env={**os.environ, "ANSIBLE_COLLECTIONS_PATH": tree},
            stdin=subprocess.DEVNULL,
            check=True,
        )
    for page in directory.glob("*.rst"):
        # The title "quorum.kube.NAME module -- Description" is too long for the sidebar.
        text = re.sub(r"(?m)^quorum\.kube\.(.+?) -- (.+)\n(\++)$", r"\1\n\3\n\n\2.", page.read_text(encoding="utf-8"))
        text = re.sub(r"(?m)^Quorum\.Kube\n=+$", "Plugins and roles\n=================", text)
        # The theme has its own table of contents.
        page.write_text(re.sub(r"\.\. contents::\n(?: +:.*\n)*", "", text), encoding="utf-8")


def _copy_public_parts(collection: Path) -> None:
    """Copy the collection without internal plugins and entry points."""
    for name in ("meta", "plugins", "roles"):
        shutil.copytree(ROOT / name, collection / name, ignore=shutil.ignore_patterns("internal"))
    metadata = {key: value for key, value in GALAXY.items() if key not in ("issues", "repository")}
    (collection / "galaxy.yml").write_text(yaml.safe_dump(metadata), encoding="utf-8")
    for path in collection.glob("roles/*/meta/argument_specs.yml"):
        declared = yaml.safe_load(path.read_bytes())["argument_specs"]
        specs = {name: declared[name] for name in ENTRY_POINTS}
        path.write_text(yaml.safe_dump({"argument_specs": specs}, sort_keys=False), encoding="utf-8")
