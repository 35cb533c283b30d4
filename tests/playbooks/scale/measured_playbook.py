# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible-playbook for the hosts of converged.py. It logs each fork, each module call, and the cost of each process."""

from __future__ import annotations

import json
import os
import resource
import sys
import time
from pathlib import Path


def usage():
    """Return the CPU time and the peak memory. Unlike getrusage, VmHWM omits that of the program before exec."""
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    peak = Path("/proc/self/status").read_text("utf-8").partition("VmHWM:")[2].split()[0]
    return time.process_time(), children.ru_utime + children.ru_stime, int(peak)


def install():
    from ansible.executor.process.worker import WorkerProcess
    from ansible_collections.quorum.kube.plugins.callback import concise
    from ansible_collections.quorum.kube.tests.playbooks.lying_host import answers
    from ansible_collections.quorum.kube.tests.playbooks.scale import converged

    converged.install(Path("hosts.json"))
    concise.SLOW_SECONDS = 86400  # Otherwise the number of lines would depend on the load of the machine.
    write, start, run_task = answers.log, WorkerProcess.start, WorkerProcess._run

    def log(host, **entry):
        write("log", {"host": host, **entry})

    def log_call(_path, entry):
        if entry["kind"] != "shell":
            options = {name: value for name, value in entry["options"].items() if not name.startswith("_ansible_")}
            log(entry["host"], module=entry["kind"], calls=1, sent=len(json.dumps(options)))

    def counted_start(worker):
        log(worker._host.name, forks=1)
        start(worker)

    def measured_run(worker):
        run_task(worker)
        own, children, peak = usage()
        log(worker._host.name, task=worker._task.get_name(), fork_seconds=own + children, kibibytes=peak)

    answers.log, WorkerProcess.start, WorkerProcess._run = log_call, counted_start, measured_run
    if "IN_PROCESS" in os.environ:
        from ansible_collections.quorum.kube.tests.playbooks.lying_host import in_process, parsed_files

        in_process.install()
        parsed_files.install()
    return log


def main():
    sys.argv[0] = "ansible-playbook"
    exec((Path(__file__).parents[1] / "lying_host/caches.py").read_text("utf-8"), {})
    from ansible.cli.playbook import PlaybookCLI, PlaybookExecutor

    def run(executor, run_plays=PlaybookExecutor.run):
        before = time.process_time()
        log = install()
        setup_seconds = time.process_time() - before
        code = run_plays(executor)
        own, _forks, peak = usage()
        log("", main_seconds=own - setup_seconds, kibibytes=peak)
        Path("imports").write_text("\n".join(sys.modules), "utf-8")
        return code

    PlaybookExecutor.run = run
    PlaybookCLI.cli_executor()


if __name__ == "__main__":
    main()
