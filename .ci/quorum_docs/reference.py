"""Generates the reference: plugins and roles with antsibull-docs, playbooks from their header comments."""

from __future__ import annotations

import fnmatch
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
# The other entry points of a role can change in any version.
ENTRY_POINTS = ("main", "uninstall")
BATCHES = "kube_batch kube_drain_* kube_hooks"
# In the order in which people need them, each with patterns for its variables in docs/variables.md.
PLAYBOOKS = {
    "Set up and check": {
        "site": "kube_cluster_name kube_ha_mode kube_ha_address kube_ha_name kube_version kube_network kube_*_subnet "
        f"kube_addons {BATCHES} kube_timeout_factor kube_break_lock",
        "preflight": "kube_preflight_*",
        "status": "kube_status_*",
        "failover_test": "kube_failover_test_*",
        "bundle": "kube_source_dir kube_source_platform kube_upgrade_via kube_mirror* kube_image_digests kube_*_proxy",
    },
    "An existing cluster": {
        "discover": "kube_discover_dir kube_cluster_name",
        "adopt": "kube_unmanaged kube_adopted kube_backup_dir kube_backup_vault_id",
        "unmanage": "kube_confirm kube_batch",
    },
    "Operate": {
        "upgrade": f"kube_version kube_upgrade_via {BATCHES}",
        "maintenance": f"kube_maintenance_* {BATCHES}",
        "rebalance": "kube_rebalance* kube_drain_timeout_seconds",
        "certificates": "kube_certificate_renew_* kube_batch",
        "addons": "kube_addons",
        "kubeconfig": "kube_user*",
        "add_node": "kube_add_node",
        "remove_node": "kube_remove_node* kube_drain_* kube_hooks",
        "backup": "kube_backup_dir kube_backup_vault_id kube_backup_new_password",
        "backup_verify": "kube_restore_from kube_restore_paths kube_backup_dir",
        "backup_prune": "kube_backup_repository* kube_backup_keep kube_backup_dir",
        "restore": "kube_restore_*",
        "reset": "kube_reset_*",
    },
    "Check manifests": {
        "gate": "kube_gate_* kube_version",
        "snapshot": "kube_snapshot_*",
    },
    "Operate etcd": {
        "etcd_backup": "",
        "etcd_maintenance": "",
        "etcd_upgrade": "",
        "etcd_remove": "kube_etcd_remove",
        "etcd_restore": "",
        "etcd_rotate_ca": "",
        "etcd_restore_ca": "kube_restore_from kube_backup_dir",
    },
    "Run one part of site": {
        "hosts": "kube_domain kube_node_ip",
        "ssh_trust": "",
        "etcd": "kube_data_dir kube_etcd kube_etcd_rebuild kube_etcd_serial kube_source*",
        "load_balancer": "kube_ha_* kube_external_lb_* kube_load_balancer_serial",
        "node_labels": "kube_node_name kube_node_labels kube_node_annotations kube_node_taints kube_control_plane_*",
    },
}
INTRODUCTION = """# Playbooks

Run a playbook as `ansible-playbook quorum.kube.NAME`. Each table has the variables that matter most for it.
See also [all variables](../variables.md).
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
    sections = [INTRODUCTION]
    for heading, playbooks in PLAYBOOKS.items():
        sections += [f"## {heading}\n", *itertools.starmap(_playbook, playbooks.items())]
    (directory / "playbooks.md").write_text("\n".join(sections), encoding="utf-8")


def variable_rows(pattern: str) -> list[str]:
    """Return the rows of docs/variables.md whose variable matches the pattern."""
    rows = re.findall(r"(?m)^(\| `(\w+)` .*\n)", (ROOT / "docs/variables.md").read_text(encoding="utf-8"))
    return [re.sub(r"\]\((?=\w+\.md)", "](../", row) for row, name in rows if fnmatch.fnmatch(name, pattern)]


def _copy_public_parts(collection: Path) -> None:
    """Copy the collection without internal plugins and entry points, and with the options of each role only once."""
    for name in ("meta", "plugins", "roles"):
        shutil.copytree(ROOT / name, collection / name, ignore=shutil.ignore_patterns("internal"))
    metadata = {key: value for key, value in GALAXY.items() if key not in ("issues", "repository")}
    (collection / "galaxy.yml").write_text(yaml.safe_dump(metadata), encoding="utf-8")
    for path in collection.glob("roles/*/meta/argument_specs.yml"):
        declared = yaml.safe_load(path.read_bytes())["argument_specs"]
        specs = {name: declared[name] for name in ENTRY_POINTS}
        for name, spec in specs.items():
            if name != "main" and spec.get("options") == specs["main"]["options"]:
                spec.update(options={}, notes=["Takes the parameters of the entry point C(main)."])
        path.write_text(yaml.safe_dump({"argument_specs": specs}, sort_keys=False), encoding="utf-8")


def _playbook(name: str, patterns: str) -> str:
    text = (ROOT / f"playbooks/{name}.yml").read_text(encoding="utf-8")
    comment = "\n".join(line[2:] for line in itertools.takewhile(lambda line: line[:1] == "#", text.splitlines()[1:]))
    comment = re.sub(r"(?m)^  kube_.*\n?", "", comment)  # The table has these.
    comment = re.sub(r"(?m)^  (\w+) +", r"- \1: ", comment)
    comment = re.sub(
        r"`[^`]*`|docs/([\w-]+\.md)|((?:ansible-playbook|(?<= )-e) .*|--tags \w+|--[\w-]+|"
        r"[\w.]+_\w+(?:: (?:none|stacked|kubeadm))?)",
        lambda match: f"[](../{match[1]})" if match[1] else f"`{match[2]}`" if match[2] else match[0],
        comment,
    )
    rows = "".join(row for pattern in patterns.split() for row in variable_rows(pattern))
    parts = [f"### {name}", comment]
    if rows:
        parts.append(f"| variable | default | meaning | a change |\n|---|---|---|---|\n{rows}")
    role = "etcd" if name.startswith("etcd_") else name
    if (ROOT / "roles" / role).is_dir():
        parts.append(f"It also takes the variables of the [role {role}]({role}_role.rst).")
    return "\n\n".join(parts) + "\n"
