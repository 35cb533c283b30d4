"""Generates the reference: plugins and roles with antsibull-docs, playbooks from their header comments."""

from __future__ import annotations

import itertools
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
    sections = [_playbook(path) for path in sorted(ROOT.glob("playbooks/*.yml"))]
    header = "# Playbooks\n\nPass the full name to `ansible-playbook`. See also the [variables](../variables.md).\n"
    (directory / "playbooks.md").write_text("\n".join([header, *sections]), encoding="utf-8")


def _copy_public_parts(collection: Path) -> None:
    """Copy the collection without internal plugins, and with the options of each role only once."""
    for name in ("meta", "plugins", "roles"):
        shutil.copytree(ROOT / name, collection / name, ignore=shutil.ignore_patterns("internal"))
    metadata = {key: value for key, value in GALAXY.items() if key not in ("issues", "repository")}
    (collection / "galaxy.yml").write_text(yaml.safe_dump(metadata), encoding="utf-8")
    for path in collection.glob("roles/*/meta/argument_specs.yml"):
        specs = yaml.safe_load(path.read_bytes())["argument_specs"]
        for name, spec in specs.items():
            if name != "main" and spec.get("options") == specs["main"]["options"]:
                spec.update(options={}, notes=["Takes the parameters of the entry point C(main)."])
        path.write_text(yaml.safe_dump({"argument_specs": specs}, sort_keys=False), encoding="utf-8")


def _playbook(path: Path) -> str:
    text = path.read_text(encoding="utf-8")
    comment = "\n".join(line[2:] for line in itertools.takewhile(lambda line: line[:1] == "#", text.splitlines()[1:]))
    comment = re.sub(r"(?m)^  (\w+) +", r"- \1: ", comment)
    comment = re.sub(
        r"`[^`]*`|docs/([\w-]+\.md)|((?:ansible-playbook|(?<= )-e) .*|--[\w-]+|[\w.]+_\w+)",
        lambda match: f"[](../{match[1]})" if match[1] else f"`{match[2]}`" if match[2] else match[0],
        comment,
    )
    plays = "".join(f"1. {play['name']}\n" for play in yaml.safe_load(text))
    return f"## quorum.kube.{path.stem}\n\n{comment}\n\nPlays:\n\n{plays}"
