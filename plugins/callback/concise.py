# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The callback `concise`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: concise
type: stdout
short_description: Show what matters, each failure once, and the result of the run last
description:
  - Differs from the default callback in these ways.
  - After the recap, it lists the tasks that changed a host, or would change it in check mode, unless the run creates
    the cluster. The last lines are the result of the run, its warnings, its duration, and the next step.
  - After a failure, a problem or a new cluster, it names the directory of the pages to which messages refer.
  - A failure shows its message once, as text. With C(-v), it shows the whole result instead.
  - If one host runs a step on behalf of others, as in a rolling change, the recap counts the changes and failures on
    those others.
  - A task that stops the whole run is no failure of the host that happens to run it. The recap counts it on
    C(localhost), unless a host has failed.
  - With C(display_ok_hosts = false), it still shows messages and warnings, and names a task that takes more than five
    seconds. It hides includes, retries, and the plays in which nothing happens.
  - It also loads some plugins before Ansible forks the process of the first task, which saves CPU time in each task.
requirements:
  - Enabled by C(stdout_callback = quorum.kube.concise) in C(ansible.cfg), as in the collection's example projects.
author:
  - The quorum.kube authors (@quorum-kube)
extends_documentation_fragment:
  - ansible.builtin.default_callback
  - ansible.builtin.result_format_callback
"""

import copy
import re
import threading
import time
from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Any

from ansible import constants, context
from ansible.plugins.callback.default import CallbackModule as DefaultCallback

from ..plugin_utils._cluster.status.changes import (
    Changes,
    affected_host,
    change_name,
    changed_hosts,
    creates_cluster,
    is_loop_summary,
    stops_the_run,
)
from ..plugin_utils._run.forks import prepare_forks
from ..plugin_utils._run.output import show
from ..plugin_utils._run.result import CALLBACK, RunResult, delivered, duration, show_warnings, warnings_of
from ..plugin_utils._values.collection import DOCS_NOTE

SLOW_SECONDS = 5
CONTROLLER = "localhost"
# What Ansible puts before the errors of the inventory. It would make a typo look like a crash.
_TOPOLOGY_FAILED = re.compile(r"^Task failed: .*?The filter plugin 'quorum\.kube\.topology' failed: ")


class Summary:
    """Collects what follows the recap of one playbook."""

    def __init__(self) -> None:
        self._started = time.monotonic()
        self._changes = Changes()
        self._creates_cluster = False
        self._results: list[RunResult] = []
        self._warnings: dict[str, None] = {}  # each text once, in the order of the run
        self._failed_tasks: dict[str, str] = {}  # the last one of each host, because a block has rescued the others
        self._down: set[str] = set()  # the hosts that were unreachable before a task has failed for that
        self._is_aborted = self._is_stopped = False

    def add_success(self, result: Any) -> None:
        """Record a task or a loop item that has succeeded."""
        if result.is_changed():
            for host in changed_hosts(result):
                self._changes.add(change_name(result), host)
        if creates_cluster(result):
            self._creates_cluster = True
        if run_result := delivered(result):
            self._results.append(run_result)

    def add_warnings(self, result: Any) -> None:
        """Record the warnings of a task or a loop item, whatever its outcome."""
        self._warnings.update(dict.fromkeys(warnings_of(result)))

    def add_unreachable(self, result: Any) -> None:
        """Record a task that has not reached its host, and ignores that."""
        self._down.add(result.host.get_name())
        task = result.task
        # Ansible then ends the run despite ignore_unreachable, and counts no failure.
        if (task.any_errors_fatal or task.run_once) and not task.ignore_errors:
            self._is_aborted = True

    def add_failure(self, result: Any) -> None:
        """Record a task that has failed, or has not reached its host."""
        if not result.is_unreachable():
            self._down.discard(result.host.get_name())
        if run_result := delivered(result):
            self._results.append(run_result)
        elif stops_the_run(result):
            self._is_stopped = True
        else:
            self._failed_tasks[result.host.get_name()] = result.task.get_name().removeprefix("quorum.kube.")

    def show(self, failed_hosts: Collection[str], check_mode: bool) -> None:
        """Print the changes, the results, the warnings, the duration and the next steps."""
        if (changes := self._changes.text()) and not self._creates_cluster:
            show(f"{'WOULD CHANGE' if check_mode else 'CHANGED'} ".ljust(80, "*") + f"\n{changes}\n\n")
        has_failed = bool(failed_hosts) or self._is_aborted
        if has_failed or self._creates_cluster or any(result.needs_attention for result in self._results):
            show(DOCS_NOTE)
        for result in self._results:
            result.show_text()
        show_warnings(self._warnings)
        for result in self._results:
            if result.failure:
                show(result.failure, color=constants.COLOR_ERROR)

        elapsed = duration(time.monotonic() - self._started)
        if has_failed:
            self._show_next_steps()  # They still apply, but the last line must not sound like success.
            # The result or the refusal names a host that was down. The task that has met it first is not to blame.
            named = self._down if self._is_stopped or any(result.failure for result in self._results) else set()
            tasks = [task for host, task in self._failed_tasks.items() if host in failed_hosts and host not in named]
            error = f'the error of "{tasks[0]}"' if tasks else "the error"
            show(f"failed after {elapsed}; see {error} above", color=constants.COLOR_ERROR)
            return
        if check_mode:
            show(f"finished in {elapsed}; --check has changed nothing")
        else:
            show(f"finished in {elapsed}" if changes else f"finished in {elapsed}, without changes")
        self._show_next_steps()

    def _show_next_steps(self) -> None:
        for result in self._results:
            if result.next_step:
                show(result.next_step)


class CallbackModule(DefaultCallback):
    """Corrects a copy of the statistics, so the exit code stays that of Ansible."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = CALLBACK

    def __init__(self) -> None:
        super().__init__()
        # The keys are the host that has run the task, and a counter of the recap.
        self._items: dict[tuple[str, str], set[str]] = defaultdict(set)  # the affected hosts of the current loop
        self._moves: dict[tuple[str, str], list[set[str]]] = defaultdict(list)  # the same for each ended task
        self._uncounted_changes: list[str] = []  # by the items of a loop that failed later
        self._unnamed_play: Any = None
        self._last_task_banner: str | None = None
        self._slow_task: threading.Timer | None = None
        self._summary = Summary()

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self._summary = Summary()
        prepare_forks()
        super().v2_playbook_on_start(playbook)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._stop_timer()
        self._play = self._unnamed_play = play
        if not self._is_quiet():
            self._name_play()

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._stop_timer()
        super().v2_playbook_on_task_start(task, is_conditional)

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        super().v2_runner_on_start(host, task)
        if self._is_quiet() and not self._slow_task:
            self._slow_task = threading.Timer(SLOW_SECONDS, self._name_task, [task])
            self._slow_task.daemon = True
            self._slow_task.start()

    def v2_playbook_on_no_hosts_matched(self) -> None:
        if not self._is_quiet():
            super().v2_playbook_on_no_hosts_matched()

    def v2_playbook_on_include(self, included_file: Any) -> None:
        if not self._is_quiet():
            super().v2_playbook_on_include(included_file)

    def v2_runner_retry(self, result: Any) -> None:
        if not self._is_quiet():  # A task that only waits would print "FAILED - RETRYING" each second.
            super().v2_runner_retry(result)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self._summary.add_success(result)
        self._summary.add_warnings(result)
        if result.is_changed():
            self._items[result.host.get_name(), "changed"].add(affected_host(result))
        if not self._show_unchanged(result):
            super().v2_runner_item_on_ok(result)

    def v2_runner_item_on_failed(self, result: Any) -> None:
        self._summary.add_warnings(result)
        counter = "dark" if result.is_unreachable() else "failures"
        self._items[result.host.get_name(), counter].add(affected_host(result))
        if self._display.verbosity:
            super().v2_runner_item_on_failed(result)
        else:
            self._show_failure(
                result, f"failed: [{self.host_label(result)}] (item={self._get_item_label(result.result)})"
            )

    def v2_runner_on_ok(self, result: Any) -> None:
        self._end_task(result, "changed" if result.is_changed() else "")
        if not is_loop_summary(result):
            self._summary.add_success(result)
        if not self._show_unchanged(result):
            super().v2_runner_on_ok(result)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        self._end_task(result, "" if ignore_errors else "failures")
        if self._display.verbosity:
            super().v2_runner_on_failed(result, ignore_errors)
            return
        if not is_loop_summary(result) and not delivered(result):
            label = "the whole run" if stops_the_run(result) else self.host_label(result)
            self._show_failure(result, f"fatal: [{label}]: FAILED!")
        if ignore_errors:
            self._display.display("...ignoring", color=constants.COLOR_SKIP)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._end_task(result, "" if result.task.ignore_unreachable else "dark")
        if result.task.ignore_unreachable:
            self._summary.add_unreachable(result)
        if self._display.verbosity:
            super().v2_runner_on_unreachable(result)
        elif not is_loop_summary(result):
            self._show_failure(result, f"fatal: [{self.host_label(result)}]: UNREACHABLE!")
            if "censored" in result.result:  # no_log hides the message. The default callback shows this error, too.
                self._handle_exception(result.result, self.get_option("display_failed_stderr"))

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._stop_timer()
        failed_hosts = {host for host, count in (*stats.failures.items(), *stats.dark.items()) if count}
        stats, has_stopped = copy.deepcopy(stats), False
        for (host, counter), tasks in self._moves.items():
            # Ansible does not count the failures that a block has rescued, and those came first.
            count = getattr(stats, counter).get(host, 0)
            if not count:
                continue
            for affected in tasks[-count:]:
                stats.decrement(counter, host)
                for name in affected:
                    stats.increment(counter, name)
                has_stopped = has_stopped or not affected
        if has_stopped and not any((*stats.failures.values(), *stats.dark.values())):
            stats.increment("failures", CONTROLLER)
        for name in self._uncounted_changes:
            stats.increment("changed", name)
        super().v2_playbook_on_stats(stats)
        self._summary.show(failed_hosts, context.CLIARGS["check"])

    def _is_quiet(self) -> bool:
        return not (self.get_option("display_ok_hosts") or self._display.verbosity)

    def _stop_timer(self) -> None:
        if self._slow_task:
            self._slow_task.cancel()
        self._slow_task = None

    def _name_play(self) -> None:
        play, self._unnamed_play = self._unnamed_play, None
        if play:
            super().v2_playbook_on_play_start(play)

    def _name_task(self, task: Any) -> None:
        if self._last_task_banner != task._uuid:
            self._print_task_banner(task)

    def _print_task_banner(self, task: Any) -> None:
        self._name_play()
        if self._is_quiet():  # A banner would add an empty line to each task.
            self._last_task_banner = task._uuid
            self._display.display(f"TASK [{self._last_task_name or task.get_name()}]")
        else:
            super()._print_task_banner(task)

    def _show_unchanged(self, result: Any) -> bool:
        """Show the message and the warnings that the default callback would hide. Return whether that was all."""
        if result.is_changed() or not self._is_quiet():
            return False
        if self._run_is_verbose(result) and (message := result.result.get("msg")):
            self._name_task(result.task)
            prefix = "" if result.task.run_once else f"{self.host_label(result)}: "
            self._display.display(prefix + _as_text([message]), color=constants.COLOR_OK)
        self._handle_warnings(result.result)
        return True

    def _end_task(self, result: Any, counted: str) -> None:
        self._summary.add_warnings(result)
        host = result.host.get_name()
        items = {counter: self._items.pop((host, counter), set()) for counter in ("changed", "dark", "failures")}
        if counted in ("dark", "failures"):
            self._uncounted_changes += items["changed"]
            self._summary.add_failure(result)
        if counted == "failures" and stops_the_run(result):
            self._moves[host, counted].append(set())
        elif counted:
            self._moves[host, counted].append(items[counted] or {host if result.task.loop else affected_host(result)})

    def _show_failure(self, result: Any, title: str) -> None:
        self._name_task(result.task)
        self._handle_warnings(result.result)
        values = (result.result.get(key) for key in ("censored", "msg", "stdout", "stderr", "module_stderr"))
        text = _TOPOLOGY_FAILED.sub("", _as_text(values)) or self._dump_results(result.result)
        self._display.display(
            f"{title}\n{text}", color=constants.COLOR_ERROR, stderr=self.get_option("display_failed_stderr")
        )


def _as_text(values: Iterable[Any]) -> str:
    lines = [line for value in values if value for line in (value if isinstance(value, list) else [value])]
    return "\n".join(map(str, lines)).strip()
