# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible-playbook for simulated hosts, with the caches of caches.py.

With --serve, it imports Ansible and the collection once, and forks for each request on its input. That saves a second
in each run. Ansible reads its settings at the import, so all requests have the same ones.
"""

from __future__ import annotations

import gc
import importlib
import json
import os
import sys
from pathlib import Path

TESTS = "ansible_collections.quorum.kube.tests.playbooks"
REUSED_MODULES = ("ansible_collections.quorum.kube.plugins.", "cryptography.", "jinja2.", "netaddr.")


def install():
    """Import the answers once, instead of in the process of each task."""
    importlib.import_module(f"{TESTS}.lying_host.parsed_files").install()
    answers = importlib.import_module(f"{TESTS}.lying_host.answers")
    answers.STATE = next((arg.partition("=")[2] for arg in sys.argv if arg.startswith("-esimulated_state=")), "")
    if "TURNS" in os.environ:
        importlib.import_module(f"{TESTS}.lying_host.turns").Turns().install()
    elif "FAULTS" in os.environ:
        importlib.import_module(f"{TESTS}.guards.faults").Faults().install()
    elif "IN_PROCESS" in os.environ:
        importlib.import_module(f"{TESTS}.lying_host.in_process").install()


def preload():
    from ansible import cli
    from ansible._internal._rpc_host import LocalManager
    from ansible.plugins import loader

    LocalManager.shared_instance = lambda: None  # Only workers need this server.
    loader.init_plugin_loader()
    cli.init_plugin_loader = lambda _paths: None
    for kind, names in {
        "callback": "default",
        "connection": "simulated local",
        "filter": "bool select json_query quorum.kube.topology quorum.kube.cluster_hosts",
        "inventory": "auto host_list script yaml",
        "lookup": "env file",
        "shell": "sh",
        "strategy": "linear",
        "test": "search",
    }.items():
        for name in names.split():
            getattr(loader, f"{kind}_loader").get(name, class_only=True)
    for name in ("plan", "identity_check", "status", "backup_file"):
        loader.action_loader.get(f"quorum.kube.internal.{name}", class_only=True)
    for name in ("lying_host.answers", "lying_host.in_process", "scale.converged"):
        importlib.import_module(f"{TESTS}.{name}")
    gc.freeze()


def serve(playbook):
    """Print the exit code of each request. Load what its run has loaded, so that the later runs inherit it."""
    preload()
    parsed_files, loaded = importlib.import_module(f"{TESTS}.lying_host.parsed_files"), Path.cwd().with_name("loaded")
    os.chdir("..")  # Each test replaces the project.
    for request in map(json.loads, sys.stdin):
        loaded.write_text("[[], []]", "utf-8")
        if child := os.fork():
            code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
            files, modules = json.loads(loaded.read_bytes())
            for path, is_trusted in files:
                parsed_files.parse(path, is_trusted)
            for name in modules:
                importlib.import_module(name)
            gc.freeze()
            print(code, flush=True)
            continue
        os.chdir(request["cwd"])
        os.environ.clear()
        os.environ.update(request["env"])
        for number, path in enumerate((os.devnull, request["stdout"], request["stderr"])):
            os.dup2(os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC), number)
        sys.argv[1:] = request["arguments"]
        try:
            playbook()
        except SystemExit as end:
            modules = [name for name in sys.modules if name.startswith(REUSED_MODULES)]
            loaded.write_text(json.dumps([list(parsed_files.PARSED), modules]), "utf-8")
            sys.stdout.flush()
            sys.stderr.flush()
            os._exit(end.code or 0)  # without the cleanup of files that the server still needs


def main():
    sys.argv[0] = "ansible-playbook"
    exec(Path(__file__).with_name("caches.py").read_text("utf-8"), {})
    from ansible.cli.playbook import PlaybookCLI, PlaybookExecutor

    def run(executor, run_plays=PlaybookExecutor.run):
        install()
        return run_plays(executor)

    PlaybookExecutor.run = run
    if sys.argv[1:] == ["--serve"]:
        serve(PlaybookCLI.cli_executor)
    else:
        PlaybookCLI.cli_executor()


if __name__ == "__main__":
    main()
