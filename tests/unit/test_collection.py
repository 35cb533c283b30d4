# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the collection says of itself as a whole: its tables name everything there is, and its links lead somewhere."""

from __future__ import annotations

import fnmatch
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.plugin_utils._run.host_action import DOWNLOADING

ROOT = Path(__file__).resolve().parents[2]
IGNORED = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["build_ignore"]
FENCED = re.compile(r"^ *```.*?^ *```", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)")
NAMED_PAGE = re.compile(r"(?<!/)(docs/[\w/-]+\.md)#?([\w-]*)")


def is_left_out(path: str) -> bool:
    """Whether a build leaves the file out, as ansible-galaxy does: a pattern fits it, or a folder on the way to it."""
    parts = path.split("/")
    ways = ["/".join(parts[:count]) for count in range(1, len(parts) + 1)]
    return any(fnmatch.fnmatch(way, pattern) for way in ways for pattern in IGNORED)


PLACES = ("", ".github/", "docs/**/", "molecule/", "roles/*/", "tests/", "tests/*/")
PAGES = sorted({page for where in PLACES for page in ROOT.glob(f"{where}*.md")})


def anchors(page: Path) -> set[str]:
    """The anchors that a code host makes of the headings of a page, and those that a translation declares."""
    text = FENCED.sub("", page.read_text(encoding="utf-8"))
    headings = re.findall(r"^#+ (.*)$", text, re.MULTILINE)
    declared = set(re.findall(r'<a id="(.+?)"></a>', text))
    return declared | {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_every_link_of_a_page_leads_to_something_that_comes_with_it(page):
    text = FENCED.sub("", page.read_text(encoding="utf-8"))
    packed = not is_left_out(page.relative_to(ROOT).as_posix())
    dead = []
    for path, anchor in LINK.findall(text):
        target = (page.parent / path).resolve() if path else page
        if not target.exists() or (packed and is_left_out(target.relative_to(ROOT).as_posix())):
            dead.append(path)
        elif anchor and anchor not in anchors(target):
            dead.append(f"{path}#{anchor}")

    assert [] == dead


def test_every_page_that_the_code_names_exists():
    dead = []
    for part in ("examples", "playbooks", "plugins", "roles"):
        for file in (ROOT / part).rglob("*"):
            if file.suffix not in (".cfg", ".j2", ".py", ".yml"):
                continue
            for path, anchor in NAMED_PAGE.findall(file.read_text(encoding="utf-8")):
                if not (ROOT / path).exists() or (anchor and anchor not in anchors(ROOT / path)):
                    dead.append(f"{file.relative_to(ROOT)}: {path}#{anchor}")

    assert [] == dead


def test_the_changelog_starts_with_the_version_of_the_collection():
    version = yaml.safe_load((ROOT / "galaxy.yml").read_bytes())["version"]
    page = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8").replace("\\", "")

    assert [version] == re.findall(r"(?m)^## v(.+)", page)[:1], "run: make changelog"


def test_each_version_of_the_changelog_has_its_upgrade_steps_first():
    versions = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8").split("\n## ")[1:]
    sections = [re.findall(r"(?m)^### (?!Release Summary)(\w+ ?\w*)", version) for version in versions]

    assert {0} == {names.index("Upgrade Steps") for names in sections if "Upgrade Steps" in names}


SECRETS = [".kube/example.conf", ".etcd-ca/example/ca.key", ".etcd-backup/example/etcd-example-20261130T100000Z-r1.db"]


@pytest.mark.parametrize("inventory_dir", ["", "examples/private-cloud/inventory/"])
def test_a_build_from_a_checkout_leaves_its_secrets_out(inventory_dir):
    assert [] == [path for path in SECRETS if not is_left_out(inventory_dir + path)]


@pytest.mark.parametrize(
    "project", [".", *(f"examples/{name}" for name in ("one-vm", "platform", "private-cloud", "public-cloud"))]
)
def test_git_ignores_the_secrets_of_a_project(project, tmp_path):
    shutil.copy(ROOT / project / ".gitignore", tmp_path)
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    paths = [f"inventory/{path}" for path in SECRETS]

    assert paths == subprocess.check_output(["git", "check-ignore", *paths], cwd=tmp_path, text=True).split()


def plugins(kind):
    """Return the source of each plugin of a kind, by its name in the collection."""
    top = ROOT / "plugins" / kind
    paths = {".".join(path.relative_to(top).with_suffix("").parts): path for path in top.rglob("*.py")}
    return {name: path.read_text(encoding="utf-8") for name, path in paths.items()}


@pytest.mark.parametrize("kind", ["filter", "modules"])
def test_exactly_the_internal_plugins_are_in_their_directory(kind):
    described = {name for name, text in plugins(kind).items() if 'short_description: "Internal: ' in text}

    assert described == {name for name in plugins(kind) if name.startswith("internal.")}


def test_every_module_is_in_the_action_group():
    runtime = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))

    assert sorted(plugins("modules")) == [
        name.removeprefix("quorum.kube.") for name in runtime["action_groups"]["kube"]
    ]


@pytest.mark.parametrize(
    ("page", "heading"), [("README.md", "Included content"), ("README.zh-CN.md", "包含的内容")], ids=["en", "zh"]
)
def test_the_readme_links_each_role_and_each_public_module(page, heading):
    section = (ROOT / page).read_text(encoding="utf-8").partition(f"## {heading}")[2].partition("\n## ")[0]
    tables = re.findall(r"(?m)(?:^\|.*\n)+", section)
    roles = sorted(path.parent.name for path in ROOT.glob("roles/*/tasks"))
    modules = sorted(name for name in plugins("modules") if not name.startswith("internal."))

    assert [roles, modules] == [sorted(re.findall(r"\[`(\w+)`", table)) for table in tables]


def test_the_readme_shows_the_inventory_of_the_demo():
    shown = re.search(r"```yaml\n(.*?)```", (ROOT / "README.md").read_text(encoding="utf-8"), re.DOTALL)[1]

    assert yaml.safe_load((ROOT / "examples/private-cloud/inventory/hosts.yml").read_bytes()) == yaml.safe_load(shown)


def test_the_readme_shows_the_vip_of_the_demo():
    shown = re.findall(r"```yaml\n(.*?)```", (ROOT / "README.md").read_text(encoding="utf-8"), re.DOTALL)[1]
    example = yaml.safe_load((ROOT / "examples/private-cloud/inventory/group_vars/all.yml").read_bytes())

    assert {"kube_ha_address": example["kube_ha_address"]} == yaml.safe_load(shown)


@pytest.mark.parametrize("page", ["README.md", "README.zh-CN.md"])
def test_the_readme_names_the_oldest_ansible_core(page):
    required = yaml.safe_load((ROOT / "meta/runtime.yml").read_bytes())["requires_ansible"]
    oldest = re.match(r">=(\d+\.\d+)", required)[1]

    assert f"ansible-core {oldest} " in (ROOT / page).read_text(encoding="utf-8")


def test_the_readme_and_the_execution_environment_name_the_same_python_packages():
    section = (
        (ROOT / "README.md").read_text(encoding="utf-8").partition("## External requirements")[2].partition("\n## ")[0]
    )
    packages = re.findall(r"(?m)^\w+", (ROOT / "meta/ee-requirements.txt").read_text(encoding="utf-8"))

    assert packages == sorted(set(re.findall(r"`([a-z0-9]+)`", section)) - {"ansible", "kube_source"})


def test_users_get_the_limit_of_cryptography_with_which_the_tests_see_no_warning():
    (limit,) = re.findall(r"cryptography<\d+", (ROOT / "tests/requirements/core-2.22.txt").read_text(encoding="utf-8"))
    paths = ("meta/ee-requirements.txt", "pyproject.toml")

    assert [] == [path for path in paths if limit not in (ROOT / path).read_text(encoding="utf-8")]


def test_both_ways_to_install_have_the_same_bounds_of_urllib3():
    (bounds,) = re.findall(r'"(urllib3[^"]+)"', (ROOT / "pyproject.toml").read_text(encoding="utf-8"))

    assert bounds in (ROOT / "meta/ee-requirements.txt").read_text(encoding="utf-8").split()


def test_the_tools_of_the_tests_are_pinned():
    """A new release of a tool must not fail an unchanged commit. What users install stays free, as it is for them."""
    of_users = re.findall(r"(?m)^\w+", (ROOT / "meta/ee-requirements.txt").read_text(encoding="utf-8"))
    unpinned = []
    for path in sorted((ROOT / "tests/requirements").glob("*.txt")):
        for name, version in re.findall(r"(?m)^([\w-]+)(.*)", path.read_text(encoding="utf-8")):
            if name not in (*of_users, "kubernetes") and not version.startswith("=="):
                unpinned.append(f"{path.name}: {name}")

    assert [] == unpinned


def test_every_module_gets_the_timeout_factor_and_the_proxy_from_an_action():
    routing = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["plugin_routing"]["modules"]
    modules, actions = plugins("modules"), plugins("action")

    assert [] == [name for name in modules if name not in actions and "action_plugin" not in routing.get(name, {})]
    assert sorted(DOWNLOADING) == sorted(
        name.removeprefix("internal.") for name, text in modules.items() if "DOWNLOADS_OPTION" in text
    )
