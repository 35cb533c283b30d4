"""`make defaults` generates all that repeats the definition of a variable."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._net.families import comma_list
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import VARIABLES
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import arguments
from quorum_ci.defaults import ROOT, generated_files


def test_the_generated_files_are_up_to_date():
    stale = [path for path, text in generated_files().items() if text != path.read_text(encoding="utf-8")]

    assert [] == stale, "run: make defaults"


def test_the_page_of_the_playbooks_has_each_one_once():
    listed = re.findall(r"(?m)^### (\w+)", (ROOT / "docs/playbooks.md").read_text(encoding="utf-8"))

    assert sorted(path.stem for path in ROOT.glob("playbooks/*.yml")) == sorted(listed), (
        "edit .ci/quorum_ci/playbooks.yml"
    )


@pytest.mark.parametrize("build", [arguments.build_parser, arguments.why_parser, arguments.snapshot_parser])
def test_the_page_of_the_flags_has_those_of_the_help(build):
    parser = build()
    section = (ROOT / "docs/flags.md").read_text(encoding="utf-8").partition(f"\n## {parser.prog}\n")[2]
    listed = re.findall(r"(?m)^\| (?:`-\w`, )?`(--[\w-]+)", section.partition("\n## ")[0])

    assert re.findall(r"(?m)^  (?:-\w\b.*?, )?(--[\w-]+)", parser.format_help()) == listed


def test_each_variable_is_either_a_setting_or_an_option():
    settings, options = (
        set(re.findall(r"(?m)^\| `(kube_\w+)`", (ROOT / f"docs/{page}.md").read_text(encoding="utf-8")))
        for page in ("variables", "playbooks")
    )

    assert set(VARIABLES) == settings ^ options


def test_roles_get_only_cluster_wide_variables_that_they_declare():
    for name, variable in VARIABLES.items():
        for role in variable.roles:
            assert name.replace("kube", role, 1) in role_options()
            assert not variable.per_host, name


def test_roles_have_the_defaults_of_the_cluster_wide_variables():
    different = set()
    for name, variable in VARIABLES.items():
        for role in variable.roles:
            option = name.replace("kube", role, 1)
            default = comma_list(variable.default) if isinstance(variable.default, tuple) else variable.default
            if str(role_options()[option].spec.get("default")) != str(default):
                different.add(option)

    # Without the playbooks, the role sets up no pod network.
    assert {"kubeadm_network", "kubeadm_network_policy"} == different


def test_the_playbooks_set_each_role_variable_that_repeats_a_cluster_wide_one():
    """Otherwise the role would use its own default, and ignore the inventory. Twins end alike and have one default."""
    unset = set()
    for role in ROOT.glob("roles/*"):
        wired = yaml.safe_load((ROOT / f"playbooks/vars/{role.name}.yml").read_text(encoding="utf-8"))
        for option, default in yaml.safe_load((role / "defaults/main.yml").read_text(encoding="utf-8")).items():
            twins = [variable for name, variable in VARIABLES.items() if name.endswith(option.removeprefix(role.name))]
            if option not in wired and any(twin.default == default for twin in twins):
                unset.add(option)

    # These only resemble kube_cert_sans, the flags of the control plane, and kube_user.
    assert {"etcd_cert_sans", "etcd_extra_flags", "ssh_trust_user"} == unset
