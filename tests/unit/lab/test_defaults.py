"""`make defaults` generates all that repeats the definition of a variable."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._net.families import comma_list
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import VARIABLES
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options
from quorum_ci.defaults import generated_files


def test_the_generated_files_are_up_to_date():
    stale = [path for path, text in generated_files().items() if text != path.read_text(encoding="utf-8")]

    assert [] == stale, "run: make defaults"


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
