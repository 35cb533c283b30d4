# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that the real playbooks send to the hosts of the examples.

golden/files/EXAMPLE/HOST/ has them, and golden/files/EXAMPLE/listing.txt their modes, validations and services.
A file that an earlier host has got, too, or that a role only copies, is only in the listing.
"""

from __future__ import annotations

import json

import pytest
import yaml
from ansible_collections.quorum.kube.tests.playbooks.guards.golden import differences
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import ROOT
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    errors,
    new_project,
    run,
)

ROLES = "site -ekube_survey=false --tags=etcd,haproxy,keepalived,external_lb,container_runtime,kubeadm_run"
FIRST = "load_balancer --limit=master-1"
README = (ROOT / "roles/haproxy/README.md").read_text(encoding="utf-8")
# The local haproxy of public-cloud must not get this.
MORE_PORTS = yaml.safe_load(README[README.index("haproxy_extra_config:") :].partition("```")[0])
# The example, the playbook, and more variables. The example platform differs from private-cloud only in its add-ons.
RUNS = {
    "private-cloud": ("private-cloud", f"{ROLES} --limit=master-1,node-1", {}),
    "private-cloud-options": (
        "private-cloud",
        "site -ekube_survey=false --tags=etcd,haproxy,keepalived,container_runtime --limit=master-1",
        {
            **MORE_PORTS,
            "container_runtime_environment": {"QUOTED": 'a "b"'},
            "etcd_extra_flags": {"log-outputs": "/var/log/etcd/100%$.log"},
            "etcd_wal_dir": "/mnt/wal",
            "haproxy_fail_open": False,
            "haproxy_log_connections": True,
            "keepalived_additional_addresses": ["fd77::100"],
            "keepalived_firewall": "nft",
            "keepalived_track_interfaces": ["eth1"],
        },
    ),
    "private-cloud-stacked": (
        "private-cloud",
        "etcd_backup -eetcd_backup_now=false --limit=master-1",
        {"kube_etcd": "stacked"},
    ),
    "public-cloud": ("public-cloud", "load_balancer --limit=master-1,node-1", MORE_PORTS),
    "public-cloud-local-address": ("public-cloud", FIRST, {"kube_external_lb_method": "local_address"}),
    "public-cloud-redirect": ("public-cloud", FIRST, {"kube_external_lb_method": "redirect"}),
    "one-vm": ("one-vm", "etcd", {}),
}
ANSWERS = {
    ".* etcd_cluster_info": {"member_state": "new"},
    ".* etcd_backup_info": {"python": "/usr/bin/python3"},
    ".* kubelet_update": {"current": False},
    ".* container_runtime_info": {"is_node": False},
}


def calls_of(project, example, arguments, variables):
    inventory = ROOT / "examples" / example / "inventory"
    settings = yaml.safe_load((inventory / "group_vars/all.yml").read_bytes())
    settings.update(variables, ansible_become=False, container_runtime_cni_version="1.10.0")
    groups = yaml.safe_load((inventory / "hosts.yml").read_bytes())
    (project / "hosts.yml").write_text(json.dumps({"all": {"vars": settings, "children": groups}}))
    (project / ".etcd-ca/kubernetes").symlink_to("example")
    (project / "done").mkdir()
    name = settings.get("kube_cluster_name", "kubernetes")
    answers = {**ANSWERS, ".* (cluster_identity|host_info)": {"identity": {"name": name}}}
    faults = {"answers": answers, "each_step_fails": False, "debian": True}

    process = run(project, *f"quorum.kube.{arguments}".split(), FAULTS=json.dumps(faults))[0]

    assert 0 == process.returncode, errors(process)
    return json.loads((project / "calls.json").read_text())


def files_of(calls):
    """Return the files by host and path. Each has the `effect` that its change has on a service."""
    files = {}
    for call in calls:
        host, options = call["host"], call["options"]
        if call["module"] == "config_files":
            files.update({(host, file["path"]): file for file in options["files"]})
        elif call["module"] == "service_config":
            environment = options.get("environment_file")
            private = [{**environment, "mode": "0600"}] if environment and environment["content"] else []
            files.update({(host, file["path"]): file for file in [*options.get("config", []), *private]})
            effects = {
                **dict.fromkeys(options.get("drop_ins", []), f"drop-in of {options['name']}"),
                **dict.fromkeys(options.get("files", []), f"{options.get('apply', 'reload')}s {options['name']}"),
            }
            for path, effect in effects.items():
                files.setdefault((host, path), {})["effect"] = effect
    return dict(sorted(files.items()))


def golden_texts(files_by_run):
    """Return the golden files by their paths."""
    copied = (path for path in ROOT.glob("roles/*/files/*") if path.is_file())
    sources = {path.read_text("utf-8"): str(path.relative_to(ROOT)) for path in copied}
    texts, first_hosts = {}, {}
    for name, files in files_by_run.items():
        listing = []
        for (host, path), file in files.items():
            first = first_hosts.setdefault((path, json.dumps(file)), f"{name}/{host}")
            if first != f"{name}/{host}":
                listing.append(f"{host} {path}, as on {first}")
                continue
            listing.append(f"{host} {path} {file.get('mode', '0644') if 'content' in file else '(not rendered)'}")
            if file.get("content") in sources:
                listing.append(f"    copy of {sources[file['content']]}")
            elif "content" in file:
                sources[file["content"]] = f"{first}{path}"
                texts[f"files/{first}{path}"] = file["content"]
            if file.get("validate"):
                listing.append(f"    validated by {file['validate']}")
            if "effect" in file:
                listing.append(f"    {file['effect']}")
        texts[f"files/{name}/listing.txt"] = "".join(f"{line}\n" for line in listing)
    return texts


@pytest.mark.golden
@pytest.mark.quick
def test_the_hosts_of_the_examples_get_the_golden_files(prepared):
    files = {name: files_of(calls_of(new_project(prepared), *arguments)) for name, arguments in RUNS.items()}

    assert not (diff := differences("files", golden_texts(files))), diff
