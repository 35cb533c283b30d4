# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A guarantee that needs a setting of Ansible checks it, before any host is contacted."""

from __future__ import annotations

import pytest
import yaml
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import (
    ROOT,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    errors,
    run,
)

# These run on localhost alone, and read no variable of another host.
WITHOUT_HOSTS = {"gate", "snapshot"}
CHECK = "ansible_settings.yml"


def first_file(path):
    """Return the name of the file that has the first play of a playbook."""
    imported = yaml.safe_load(path.read_bytes())[0].get("ansible.builtin.import_playbook")
    return first_file(path.parent / imported) if imported else path.name


@pytest.mark.parametrize("name", sorted({path.stem for path in ROOT.glob("playbooks/*.yml")} - WITHOUT_HOSTS))
def test_every_playbook_begins_with_the_check(name):
    assert CHECK == first_file(ROOT / f"playbooks/{name}.yml")


@pytest.mark.parametrize("strategy", ["free", "host_pinned"])
def test_one_message_has_all_lines_to_add(controller, strategy):
    (controller / "ansible.cfg").write_text(f"[defaults]\nstrategy = {strategy}\n")

    process, received = run(controller, "quorum.kube.site", "--tags=hosts", forks=True)

    lines = "\\n".join(["", "", "[defaults]", "inject_facts_as_vars = false", "strategy = linear"])
    assert f"Add these lines to {controller}/ansible.cfg:{lines}" in errors(process)
    assert [] == received


def test_a_user_without_a_configuration_is_asked_once_to_create_one(controller):
    (controller / "ansible.cfg").unlink()

    process, received = run(controller, "quorum.kube.status")

    assert 1 == process.stdout.count("fatal: ")
    assert "Add these lines to a new file ansible.cfg in the current directory" in errors(process)
    assert [] == received


def test_the_message_offers_a_way_that_keeps_the_facts_of_other_roles(controller):
    (controller / "ansible.cfg").unlink()

    process = run(controller, "quorum.kube.status")[0]

    assert "set ANSIBLE_INJECT_FACT_VARS=false only for the playbooks of quorum.kube" in errors(process)


def test_the_message_names_a_variable_that_overrides_the_file(controller):
    process = run(controller, "quorum.kube.status", ANSIBLE_INJECT_FACT_VARS="true")[0]

    assert "Also unset ANSIBLE_INJECT_FACT_VARS" in errors(process)


def test_an_extra_variable_cannot_turn_sftp_on(controller):
    process, received = run(controller, "quorum.kube.status", "-eansible_ssh_transfer_method=sftp")

    assert "Remove -e ansible_ssh_transfer_method=sftp" in errors(process)
    assert [] == received


def test_an_untested_ansible_core_gets_a_warning(controller):
    (controller / "sitecustomize.py").write_text("import ansible.release\nansible.release.__version__ = '2.99.0'\n")

    process = run(
        controller, str(ROOT / "playbooks/plays/ansible_settings.yml"), forks=True, PYTHONPATH=str(controller)
    )[0]

    assert "quorum.kube is not tested with ansible-core 2.99" in process.stderr


def test_a_misspelled_negation_stops_the_run(controller):
    process, received = run(controller, "quorum.kube.hosts", "--limit=!node-11,!ungrouped")

    assert "--limit: !node-11 matches no host" in errors(process)
    assert "did you mean !node-1?" in errors(process)
    assert "!ungrouped" not in errors(process)
    assert [] == received


@pytest.mark.parametrize("name", ["backup", "status"])
def test_an_inventory_without_a_cluster_is_no_success(controller, name):
    (controller / "hosts.yml").unlink()

    process, received = run(controller, f"quorum.kube.{name}", forks=True)

    assert process.returncode
    assert f"The inventory ({controller}/hosts.yml) has no host of a cluster" in errors(process)
    assert [] == received


def run_from_repository(controller, files, variables=None, *arguments, forks=False):
    """Run a playbook that imports the check, and has its own directory with these files."""
    imported = {"import_playbook": str(ROOT / "playbooks/plays" / CHECK), "vars": variables or {}}
    for name, content in {"site.yml": [imported], **files}.items():
        path = controller / "repository" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content if isinstance(content, str) else yaml.safe_dump(content))
    return run(controller, "repository/site.yml", *arguments, forks=forks)[0]


@pytest.mark.quick
def test_a_setting_beside_the_playbook_stops_the_run_and_shows_no_value(controller):
    files = {
        "group_vars/all/kube.yml": {"kube_backup_repository": "s3:secret", "kube_backup_dir": "b", "ntp": "a"},
        "group_vars/kube_node.yaml": {"etcd_extra_flags": {}},
        "host_vars/node-1": {"kube_swap": "allow"},
    }

    message = errors(run_from_repository(controller, files))

    assert "repository/group_vars/all/kube.yml sets kube_backup_dir, kube_backup_repository, which" in message
    assert "repository/group_vars/kube_node.yaml sets etcd_extra_flags, which" in message
    assert "repository/host_vars/node-1 sets kube_swap, which" in message
    assert f"beside the inventory, in {controller}." in message
    assert "s3:secret" not in message


def test_a_setting_beside_each_playbook_on_the_way_to_the_collection_stops_the_run(controller):
    files = {
        "site.yml": [{"import_playbook": "{{ playbook_dir }}/playbooks/all.yml"}, {"import_playbook": "db/site.yml"}],
        "playbooks/all.yml": [{"ansible.builtin.import_playbook": "../{{ part }}/k8s.yml", "vars": {"part": "k8s"}}],
        "playbooks/group_vars/all.yml": {"kube_pod_subnet": "10.9.0.0/16"},
        "k8s/k8s.yml": [{"import_playbook": "quorum.kube.hosts"}],
        "k8s/host_vars/node-1.yml": {"kube_swap": "allow"},
        "db/site.yml": [{"hosts": "all", "tasks": []}],
        "db/group_vars/all.yml": {"etcd_version": "3.5.0"},
    }

    message = errors(run_from_repository(controller, files))

    assert "repository/playbooks/group_vars/all.yml sets kube_pod_subnet, which" in message
    assert "repository/k8s/host_vars/node-1.yml sets kube_swap, which" in message
    assert "etcd_version" not in message


def test_another_value_beside_the_playbook_stops_the_run_only_if_it_wins_in_the_own_plays(controller):
    inventory = {
        "group_vars/all.yml": {"kube_batch": "2", "kube_swap": "allow", "kube_domain": "a.example.com"},
        "host_vars/node-1.yml": {"kube_node_labels": {"disk": "ssd"}},
    }
    for name, content in inventory.items():
        (controller / name).parent.mkdir(exist_ok=True)
        (controller / name).write_text(yaml.safe_dump(content))
    files = {
        "group_vars/all.yml": {
            "kube_cluster_name": "secret",
            "kube_batch": 2,  # the same value
            "kube_domain": "{{ 'a' }}.example.com",  # also the same
            "kube_version": "1.35.0",  # -e wins.
            "kube_swap": "allow",  # Only the file of the group differs.
        },
        "group_vars/kube_node.yml": {"kube_swap": "disable", "kube_node_labels": {}},  # host_vars win for the labels.
    }

    message = errors(run_from_repository(controller, files, None, "-ekube_version=1.34.3", forks=True))

    assert "repository/group_vars/all.yml and the inventory differ in kube_cluster_name, and the run" in message
    assert "repository/group_vars/kube_node.yml and the inventory differ in kube_swap, and the run" in message
    assert "secret" not in message


def test_the_other_files_of_a_repository_do_not_stop_the_run(controller):
    files = {
        "group_vars/all/main.yml": {
            "kube_cluster_name": "example",
            "haproxy_backends": [],
            "kube_own": 1,
        },
        "group_vars/all/empty.yml": "",
        "group_vars/all/vault.yml": "$ANSIBLE_VAULT;1.1;AES256\n3030\n",
        "group_vars/other_cluster.yml": {"kube_swap": "allow"},
        "host_vars/database.yml": {"kube_swap": "allow"},
    }

    process = run_from_repository(controller, files)

    assert 0 == process.returncode, errors(process)
    assert "vault.yml for variables that belong beside the inventory" in " ".join(process.stderr.split())


def test_a_setting_that_only_the_play_has_stops_the_run(controller):
    variables = {"kube_swap": "allow", "kube_cluster_name": "other", "kube_batch": 2, "etcd_version": "3.6.0"}

    message = errors(run_from_repository(controller, {}, variables))

    assert "import_playbook set etcd_version, kube_batch, kube_cluster_name, kube_swap, which" in message
    assert f"{controller}/group_vars, beside the inventory" in message


def test_the_play_may_have_an_option_that_it_reads_and_a_value_that_the_hosts_have_too(controller):
    variables = {"kube_confirm": "reset:example", "kube_gate_src": "a", "etcd_backup_now": False, "own": "example"}
    variables |= {"kube_cluster_name": "{{ own }}", "kube_swap": "disable"}

    process = run_from_repository(controller, {}, variables, "-ekube_swap=allow")

    assert 0 == process.returncode, errors(process)
