# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes every field of every result in turn, within one run of a playbook.

The run itself gets the true results. After a task has got a result from a liar, it runs again for each lie about one
field. Such a turn keeps the variables that differ, and each later task that reads one of them runs again with them.
So no lie hides another one, and a lie costs only the tasks that it can affect.

If a lie changes which tasks follow, the process forks, and the child runs the rest of the play with that lie.
"""

from __future__ import annotations

import functools
import json
import os
import re
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from pathlib import Path

from ansible import constants
from ansible._internal._task import VariableLayer
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible.vars.hostvars import HostVars, HostVarsVars

from . import answers, in_process
from .harm import COMPARED, harm_in_files, harm_on_hosts
from .lies import NAME, TRACED, lies_about

WHOLE = ""  # in place of a field: the whole variable
PLAIN_ACTIONS = ("normal", "host_action", "host_info")  # They return the result of one module without reading it.
EVERY_LIAR = "QUORUM_KUBE_EVERY_LIAR" in os.environ  # Otherwise, the first liar of a task stands for the others.
WRITES = {"os.mkdir": 0, "os.rename": 1, "os.link": 1, "os.symlink": 1}  # audit events, and where they have the path


@dataclass(eq=False)
class Turn:
    """One lie, and what it has changed so far."""

    name: str
    liar: str
    claim: object
    origin: str  # the task and the call that the liar has answered
    variables: dict = field(default_factory=dict)  # by host and name: the value, and its fields that differ
    left: set = field(default_factory=set)  # the hosts that have failed, and (host, include) for what they skip

    def assign(self, hosts, values, truth):
        for name, value in values.items():
            fields = values is not truth and differences(value, truth.get(name))
            for host in hosts:
                self.variables.pop((host, name), None)
                if fields:
                    self.variables[host, name] = (value, fields)

    def affects(self, reads):
        return any(
            WHOLE in reads[key] | fields or reads[key] & fields
            for key, (_value, fields) in self.variables.items()
            if key in reads
        )


@dataclass
class Execution:
    """One execution of a task on a host."""

    turn: Turn | None = None
    replies: dict = field(default_factory=dict)  # by host, module and options
    received: list = field(default_factory=list)
    reads: dict = field(default_factory=lambda: defaultdict(set))  # the fields, by host and variable
    written: set = field(default_factory=set)  # paths on the controller
    is_plain: bool = False
    result: object = None
    additions: list = field(default_factory=list)  # to the inventory; only the execution that goes on makes them

    def add_host(self, *args):
        self.additions.append((in_process.INVENTORY.add_host, args))
        return True

    def add_group(self, *args):
        self.additions.append((in_process.INVENTORY.add_group, args))
        return True

    def finish(self):
        """Change the inventory, and return the result."""
        for add, args in self.additions:
            add(*args)
        return self.result


@functools.cache
def names_in(source):
    """Return each word that can be a variable, with the field that follows it."""
    return set(re.findall(r"(\w+)(?=\.([a-z_]\w*)\b(?!\()|)", source))


def differences(value, truth):
    if isinstance(value, dict) and isinstance(truth, dict):
        return {name for name in {*value, *truth} if value.get(name, ...) != truth.get(name, ...)}
    return set() if value == truth else {WHOLE}


def parents(task):
    while task := task._parent:
        yield task


def items(result):
    return result.utr.loop_results or [result.utr]


def has_stopped(result):
    if result.utr.failed:
        return not result.task.ignore_errors
    return result.utr.unreachable and not result.task.ignore_unreachable


def course(execution):
    """Return the parts of a result that select later tasks or their hosts."""
    result = execution.result
    if has_stopped(result):
        is_handled = any(getattr(each, "rescue", 0) or getattr(each, "always", 0) for each in parents(result.task))
        return ["rescue"] * is_handled
    includes = [item for item in items(result) if item.include_args is not None]
    selected = [*([item.include_file, item.include_args, item.loop_item] for item in includes), *execution.additions]
    return selected + ["handler"] * bool(result.task.notify and result.utr.changed)


def assignments(result):
    """Return the variables that a result sets."""
    variables = {}
    # The facts of a module stay in ansible_facts, which no task reads; see test_foreign_modules.py.
    for item in items(result):
        variables.update(item.pending_changes.register_host_variables.get(VariableLayer.EPHEMERAL_FACT, {}))
    return {**variables, **(result.utr.registered_values or {})}


def report(**entry):
    with open(os.environ["TURNS"], "a", encoding="utf-8") as file:
        print(json.dumps(entry), file=file)


class Turns:
    """The turns of one run."""

    def __init__(self):
        self.turns, self.current = [], Execution()
        self.origins, self.local_results = set(), {}
        # Playbooks import each other. A task that has got the lies about a result in an earlier run skips them.
        earlier = map(json.loads, Path(os.environ["TURNS"]).read_text("utf-8").splitlines())
        self.done = {pair for entry in earlier for pair in entry.get("done", ())}
        self.adopted = self.fork_task = self.last_play = None  # only in a child

    def run_task(self, *job):
        runner, host, task, variables, _context = job
        if self.last_play not in (None, runner):
            os._exit(0)
        true = self.execute(job, Execution())
        self.check(self.adopted, true, true)
        hosts, truth = runner.get_task_hosts(None, host, task), assignments(true.result)
        fields = sorted(true.result.utr.as_result_dict())
        step = repr((task.get_path(), host.name, variables["ansible_play_batch"][:1], fields))
        scopes = {host.name, *((host.name, parent._uuid) for parent in parents(task))}
        executions = list(self.new_turns(task, true, step))
        for turn in () if task.action.endswith(".debug") else self.turns:
            runs = task.run_once or not turn.left & scopes
            if runs and turn.affects(true.reads) and turn.origin + step not in self.done:
                executions.append(Execution(turn, dict(true.replies)))
            else:
                turn.assign(hosts, truth, truth)
        if executions and not self.adopted:
            report(done=list({execution.turn.origin + step for execution in executions}))

        courses, true_course = defaultdict(list), course(true)
        for execution in executions:
            turn, result = execution.turn, execution.result or self.execute(job, execution).result
            self.check(turn, execution, true)
            executions += self.new_turns(task, execution, step)  # The lie can cause a call of another module.
            turn.assign(hosts, assignments(result), truth)
            if has_stopped(result):
                turn.left.update(runner._hosts_cache if task.any_errors_fatal else hosts)
            if (selected := course(execution)) != true_course:
                turn.left.add((host.name, task._uuid))
                if any(each not in true_course for each in selected):
                    courses[repr(selected)].append(execution)
        self.check_failures(job, true, executions)
        turns = dict.fromkeys([*self.turns, *(execution.turn for execution in executions)])
        self.turns = [turn for turn in turns if turn.variables and not turn.left >= answers.ADDRESSES.keys()]
        for group in courses.values():
            if self.fork(group):
                self.adopt(runner, task, *(execution.turn for execution in group))
                return group[0].finish()
        return true.finish()

    def new_turns(self, task, base, step):
        """Yield an execution for each lie. A child leaves the tasks that it shares with its parent to the parent."""
        if self.adopted and self.fork_task not in (parent._uuid for parent in parents(task)):
            return
        # Most tasks only register what the module returns, and need not run again for that.
        is_plain = (
            base.is_plain
            and not (task.loop and task.register)
            and not any((base.result.host.name, name) in base.reads for name in task.register or ())
        )
        for call, fields in base.replies.items():
            host, module, module_step, _path = call
            origin = repr((task.get_path(), module, module_step, answers.STATE, EVERY_LIAR and host))
            if host not in answers.LIARS or (task._uuid, origin) in self.origins:
                continue
            self.origins.add((task._uuid, origin))  # Each import of a task file has its own turns.
            lies, is_new = list(lies_about(host, module, fields)), origin + step not in self.done
            report(module=module, turns=len(lies) * is_new)
            for place, claim, reply in lies:
                turn = Turn(
                    f"{host}: {place} = {claim!r}", host, claim, origin, dict(base.turn.variables if base.turn else {})
                )
                if is_plain and reply.keys() <= {*fields, "changed"}:
                    yield Execution(turn, result=in_process.with_fields(base.result, reply))
                elif task.register or (is_new and not (is_plain and "failed" in reply)):
                    yield Execution(turn, {**base.replies, call: reply})

    def execute(self, job, execution):
        runner, host, task, variables, play_context = job
        in_process.TEMPLATES.clear()
        self.current = execution
        variables = self.seen(host.name, variables)
        execution.result = in_process.execute(runner, host, task, variables, play_context, inventory=execution)
        self.current = Execution()
        for source in in_process.TEMPLATES:
            for variable, name in names_in(source):
                execution.reads[host.name, variable].add(name)
        return execution

    def seen(self, host, variables):
        """Return the variables of a host in the current turn."""
        changed = self.current.turn.variables if self.current.turn else {}
        return variables | {name: value for (owner, name), (value, _fields) in changed.items() if owner == host}

    def check(self, turn, execution, true):
        found = list(
            harm_on_hosts(entry for entry in execution.received if execution is true or entry not in true.received)
        )
        found += harm_in_files(execution.written)
        # Many tasks get NAME from the inventory, so it needs a true execution for comparison.
        if turn and turn.claim in TRACED and execution.received and (true.received or turn.claim != NAME):
            found += (f"it is in {place}" for place in places(turn, execution) - places(turn, true))
        for text in found:
            report(harm=f"{turn.name if turn else 'no lie'}: {text}")

    def check_failures(self, job, true, executions):
        """A turn that fails for another reason than its lie would hide what the lie does later."""
        if not has_stopped(true.result) and any(has_stopped(each.result) for each in executions):
            control = self.execute(job, Execution(Turn("", "", None, ""), dict(true.replies)))
            if has_stopped(control.result):
                report(harm=f"{true.result.task.name} fails in a turn without a lie")

    def fork(self, group):
        """Return True in a child."""
        if code := in_process.fork():
            report(harm=f"{group[0].turn.name}: Ansible has crashed")
        return code is None

    def adopt(self, runner, task, turn, *others):
        """Continue with the variables of one turn. The others have the same course, and stay turns."""
        facts = runner._variable_manager._nonpersistent_fact_cache
        for (host, variable), (value, _fields) in turn.variables.items():
            for other in others:
                own = other.variables.get((host, variable), [facts[host].get(variable)])[0]
                other.variables[host, variable] = (own, differences(own, value))
            facts[host][variable] = value
        self.turns, self.adopted, self.fork_task = list(others), turn, task._uuid
        for other in others:
            other.left.clear()
        # The parent follows the turns through the later plays, unless these get other hosts.
        if not task.action.endswith(("add_host", "group_by")):
            self.last_play = runner

    def reply(self, host, module, options):
        """A liar keeps its reply within a task. An honest host follows its options, which a lie can change."""
        path = options["src"] if module == "slurp" else ""
        call = (host, module, options.get("step"), path if host in answers.LIARS else json.dumps(options))
        if call not in self.current.replies:
            self.current.replies[call] = answers.plain(answers.honest_fields(host, module, options))
        return self.current.replies[call]

    def end(self, code):
        if self.adopted:
            os._exit(code not in (0, 2, 4))  # without the cleanup of files that the parent still needs
        raise SystemExit(code)

    def install(self):
        in_process.install(self.run_task)
        own_files = (constants.DEFAULT_LOCAL_TMP, os.environ["QUORUM_ANSIBLE_CACHE"], os.environ["TURNS"])
        raw_get = HostVars.raw_get
        get_variable, execute_module, display = HostVarsVars.__getitem__, ActionBase._execute_module, Display.display

        def get_host(hostvars, host):
            variables = raw_get(hostvars, host)
            return self.seen(host, variables) if isinstance(variables, dict) else variables

        def read(variables, name):
            self.current.reads[variables._host, name].add(WHOLE)
            return get_variable(variables, name)

        def run_module(action, module_name=None, module_args=None, **others):
            """On the controller, modules are real. So a turn only shows their options."""
            if action._connection.transport != "local":
                self.current.is_plain = Path(action.run.__code__.co_filename).stem in PLAIN_ACTIONS
                return execute_module(action, module_name, module_args, **others)
            kind, options = module_name or action._task.action, module_args or action._task.args
            options = json.loads(json.dumps({**action._task.args, **options}))
            self.current.received.append({"host": "the controller", "kind": kind, "options": options, "command": ""})
            if not self.current.turn:
                self.local_results[kind] = execute_module(action, module_name, module_args, **others)
            return dict(self.local_results.get(kind, {}))

        def watch_files(event, args):
            if event in WRITES or (event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR)):
                path = os.fsdecode(args[WRITES.get(event, 0)]) if not isinstance(args[0], int) else ""
                if path and not path.startswith(own_files):
                    self.current.written.add(Path(path))

        def show(*args, **kwargs):
            if not self.current.turn and (not self.adopted or kwargs.get("stderr")):
                display(*args, **kwargs)

        HostVarsVars.__getitem__, ActionBase._execute_module, Display.display = read, run_module, show
        sys.exit = self.end
        answers.result, answers.log = self.reply, lambda _path, entry: self.current.received.append(entry)
        HostVars.raw_get = get_host
        sys.addaudithook(watch_files)


def places(turn, execution):
    """Count the claim of a turn in what the other hosts receive, and in their names."""
    counts = Counter()
    for entry in execution.received:
        if entry["host"] != turn.liar:
            for option, value in {**entry["options"], "the delegate": entry["host"]}.items():
                if (entry["kind"], option) not in COMPARED:
                    counts[f"{option} of {entry['kind']} on {entry['host']}"] += json.dumps(value).count(
                        str(turn.claim)
                    )
    return counts
