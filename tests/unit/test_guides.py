# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports, sizes, units and messages in the guides are those of the code."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import kubelet_drop_in
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import VARIABLES
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import NAMED_ADDONS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.checks import ports

ROOT = Path(__file__).resolve().parents[2]


def guide(name):
    return (ROOT / f"docs/guides/{name}.md").read_text(encoding="utf-8")


def code(*patterns):
    return "\n".join(path.read_text(encoding="utf-8") for pattern in patterns for path in ROOT.glob(pattern))


def test_the_requirements_list_each_port_that_preflight_checks():
    checked = {value for name, value in vars(ports).items() if name.endswith("_PORT")}
    checked |= {*dict(ports.NODE_PORTS + ports.CONTROL_PLANE_PORTS), VARIABLES["kube_vxlan_port"].default}
    checked |= {port.number for addon in NAMED_ADDONS.values() for port in addon.ports}

    assert set() == checked - set(map(int, re.findall(r"\d+", guide("requirements").partition("## Ports")[2])))


@pytest.mark.parametrize("page", ["docs/addons.md", "docs/zh/addons.md"])
def test_the_table_of_the_named_addons_has_their_versions(page):
    versions = {name: addon.images[0].rpartition(":v")[2] for name, addon in NAMED_ADDONS.items()}

    assert versions == dict(re.findall(r"(?m)^\| \[`([\w-]+)`\]\S+ \| ([\d.]+) \|", code(page)))


@pytest.mark.parametrize("page", ["docs/install.md", "docs/guides/one-vm.md"])
def test_a_page_installs_as_the_readme_does(page):
    first_block = re.compile(r"```sh\n.*?```", re.DOTALL)

    assert first_block.search(code("README.md"))[0] == first_block.search(code(page))[0]


def test_the_other_guides_link_to_the_installation_instead_of_repeating_it():
    names = [path.stem for path in ROOT.glob("docs/guides/*.md")]

    assert ["one-vm"] == [name for name in names if re.search("(pip|collection) install", guide(name))]


def test_the_memory_for_pods_is_what_the_reservations_leave():
    def left(mib):
        config = kubelet_drop_in(mib * 2**20, 0, {})
        reserved = [config[name]["memory"] for name in ("kubeReserved", "systemReserved")]
        return mib - sum(int(size[:-2]) for size in (*reserved, config["evictionHard"]["memory.available"]))

    assert " | ".join(f"{left(gib * 1024)} MiB" for gib in (2, 4, 8, 16)) in guide("requirements")


@pytest.mark.parametrize("name", ["architecture", "troubleshooting"])
def test_a_guide_names_only_units_that_exist(name):
    source = code(
        "plugins/module_utils/*/host/*.py",
        "plugins/module_utils/_linux/*.py",
        "roles/*/vars/*.yml",
        "roles/*/tasks/**/*.yml",
    )

    assert [] == [unit for unit in re.findall(r"quorum-kube-[a-z-]+", guide(name)) if unit not in source]


@pytest.mark.parametrize("name", ["architecture", "requirements", "troubleshooting"])
def test_a_translation_has_the_same_names_and_numbers(name):
    translation = re.sub(r"<!-- translated from version \w+ ", "", guide(f"zh/{name}"))
    english, chinese = (sorted(re.findall(r"`[^`\n]+`|\d{2,}", text)) for text in (guide(name), translation))

    assert english == chinese


@pytest.mark.parametrize(
    ("reference", "pattern"),
    [
        ("variables", r"(?m)^\| `(\w+)` \|.*?\]\(([\w/-]+\.md)"),
        ("playbooks", r"### (\w+)\n\n.*\[guide\]\(([\w/-]+\.md)"),
    ],
    ids=["variables", "playbooks"],
)
def test_a_reference_links_to_a_page_that_has_the_name(reference, pattern):
    links = re.findall(pattern, code(f"docs/{reference}.md"))

    assert links
    assert [] == [(name, page) for name, page in links if name not in code(f"docs/{page}")]


@pytest.mark.parametrize(("exit_code", "kept"), [(0, range(2, 13)), (1, range(1, 13))], ids=["good", "failed"])
def test_the_job_that_dumps_a_database_deletes_the_oldest_dump_only_after_a_good_one(tmp_path, exit_code, kept):
    page = (ROOT / "docs/volume_backup.md").read_text(encoding="utf-8")
    _claim, job = yaml.safe_load_all(re.search(r"(?s)# dump\.yml\n(.*?)```", page)[1])
    *shell, script = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["command"]
    for day in range(1, 13):
        (tmp_path / f"app-200001{day:02}T000000Z.dump").write_text(str(day))
    pg_dump = f'pg_dump() {{ printf new >"${{2#--file=}}"; return {exit_code}; }}'

    subprocess.run([*shell, f"{pg_dump}\n{script.replace('cd /dump', '')}"], cwd=tmp_path, check=False)

    expected = [*map(str, kept), "new"][:12]
    assert expected == [path.read_text() for path in sorted(tmp_path.glob("app-*.dump"))]
