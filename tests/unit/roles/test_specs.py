# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What every role promises: specs equal defaults, specified entry points, prefixed names, roles that stay apart."""

from __future__ import annotations

import pathlib
import re

import pytest
import yaml

COLLECTION = pathlib.Path(__file__).resolve().parents[3]
ROLES = sorted(path.name for path in (COLLECTION / "roles").iterdir() if path.is_dir())
GROUP_NAMES = re.compile(r"groups\[|groups\.|ansible_play_hosts|ansible_play_batch")


def read(role, *parts):
    path = COLLECTION.joinpath("roles", role, *parts)
    return yaml.safe_load(path.read_text(encoding="utf-8")) if path.exists() else None


def options(role):
    return {
        name: option
        for entry in read(role, "meta", "argument_specs.yml")["argument_specs"].values()
        for name, option in entry.get("options", {}).items()
    }


def task_texts(role, parts=("tasks", "handlers", "templates", "defaults")):
    folder = COLLECTION / "roles" / role
    return {
        path.relative_to(COLLECTION).as_posix(): path.read_text(encoding="utf-8")
        for part in parts
        for path in sorted((folder / part).rglob("*"))
        if path.is_file()
    }


@pytest.mark.parametrize("role", ROLES)
def test_every_default_is_repeated_in_the_argument_specs(role):
    defaults = read(role, "defaults", "main.yml") or {}
    specified = {name: option["default"] for name, option in options(role).items() if "default" in option}

    assert defaults == specified


@pytest.mark.parametrize("role", ROLES)
def test_every_entry_point_has_a_specification(role):
    tasks = {path.partition("/tasks/")[2].removesuffix(".yml") for path in task_texts(role, ["tasks"])}
    specified = set(read(role, "meta", "argument_specs.yml")["argument_specs"])

    assert {"main", "uninstall"} <= specified <= tasks


@pytest.mark.parametrize("role", ROLES)
def test_every_option_is_typed_described_and_carries_the_roles_name(role):
    wrong = [
        name
        for name, option in options(role).items()
        if not name.startswith(f"{role}_")
        or not option.get("description")
        or "type" not in option
        or (option["type"] == "list" and "elements" not in option)
    ]

    assert [] == wrong


@pytest.mark.parametrize("role", ROLES)
def test_a_switch_that_is_a_text_is_a_switch(role):
    """With -e and in INI inventories every value is a text; options of modules and keywords of tasks read it."""
    names = "|".join(name for name, option in options(role).items() if option["type"] == "bool")
    bare = re.compile(rf"(?<![\w.])(?:{names or '$^'})\b(?!: | \| bool)")
    wrong = [
        f"{path}: {line.strip()}"
        for path, text in task_texts(role, ("tasks", "templates", "vars")).items()
        for line in text.splitlines()
        if bare.search(line) and not ("/tasks/" in path and re.search(r': "\{\{ \w+ \}\}"$', line))
    ]

    assert [] == wrong


@pytest.mark.parametrize("role", ROLES)
def test_the_readme_names_the_tags_that_there_are(role):
    tasks = list(map(yaml.safe_load, task_texts(role, ["tasks"]).values()))
    readme = COLLECTION.joinpath("roles", role, "README.md").read_text(encoding="utf-8")

    assert set(tags_in(tasks)) == set(re.findall(r"`(\w+)`", readme.partition("\nTags: ")[2]))


def test_each_tag_is_a_role_or_is_documented_as_stable():
    paths = [*COLLECTION.glob("playbooks/**/*.yml"), *COLLECTION.glob("roles/*/tasks/**/*.yml")]
    tags = set(tags_in([yaml.load(path.read_bytes(), yaml.CSafeLoader) for path in paths]))
    page = (COLLECTION / "docs/support.md").read_text(encoding="utf-8")
    table = page.partition("\n### Tags\n")[2].partition("\n## ")[0]
    first_column = " ".join(re.findall(r"(?m)^\| (`.*?) \|", table))

    assert {"always", *ROLES, *re.findall(r"\w+", first_column)} == tags


def tags_in(value):
    """Every tag below a value of YAML."""
    if isinstance(value, list):
        return [tag for entry in value for tag in tags_in(entry)]
    if not isinstance(value, dict):
        return []
    own = value.get("tags", [])
    return [*([own] if isinstance(own, str) else own), *tags_in(list(value.values()))]


@pytest.mark.parametrize("role", ROLES)
def test_no_role_reads_another_roles_variables_or_the_inventorys_groups(role):
    others = [other for other in ROLES if other != role]
    foreign = re.compile(rf"\b_{{0,2}}(?:{'|'.join(map(re.escape, others))})_[a-z]\w*")
    own = re.compile(rf"\b_{{0,2}}{re.escape(role)}_\w+")
    found = [
        f"{path}: {match.group()}"
        for path, text in task_texts(role).items()
        for match in [*foreign.finditer(own.sub("", strip_names(text))), *GROUP_NAMES.finditer(text)]
    ]

    assert [] == found


def strip_names(text):
    """Leaves only the places where a variable can be read: Jinja expressions and conditions."""
    expressions = re.findall(r"\{\{.*?\}\}|\{%.*?%\}", text, flags=re.DOTALL)
    keywords = "when|that|until|failed_when|changed_when"
    conditions = re.findall(rf"^\s*(?:{keywords}):.*(?:\n\s+- .*)*", text, flags=re.MULTILINE)
    return "\n".join(re.sub(r"quorum\.kube\.[\w.]+", "", part) for part in expressions + conditions)


@pytest.mark.parametrize("role", ROLES)
def test_no_two_options_have_the_same_description(role):
    descriptions = [str(option["description"]) for option in options(role).values()]

    assert [] == [text for text in descriptions if descriptions.count(text) > 1]


@pytest.mark.parametrize("role", ROLES)
def test_the_role_reads_each_of_its_options(role):
    words = set(re.findall(r"\w+", " ".join(task_texts(role, ("tasks", "templates", "vars")).values())))

    assert [] == [name for name in options(role) if name not in words]


@pytest.mark.parametrize("role", ROLES)
def test_ansible_doc_shows_each_option_once(role):
    entry_points = read(role, "meta", "argument_specs.yml")["argument_specs"].values()
    names = [name for entry in entry_points for name in entry.get("options", {})]

    assert list(options(role)) == names


@pytest.mark.parametrize(
    ("role", "expected"),
    [
        ("etcd", "members"),
        ("external_lb", "name address backends"),
        ("haproxy", "backends"),
        ("hosts", "entries"),
        ("keepalived", "hosts virtual_address"),
        ("kubeadm", "address control_plane endpoint control_plane_host api_url"),
        ("ssh_trust", "hosts"),
    ],
)
def test_the_description_of_a_needed_variable_starts_with_required(role, expected):
    marked = [name for name, option in options(role).items() if option["description"].startswith("Required. ")]

    assert [f"{role}_{name}" for name in expected.split()] == marked


@pytest.mark.parametrize("role", ["container_runtime", "etcd", "kubeadm"])
def test_a_role_that_downloads_names_the_variable_for_mirrors(role):
    main = read(role, "meta", "argument_specs.yml")["argument_specs"]["main"]

    assert "C(kube_mirrors)" in " ".join(main["description"])
