# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets ansible-playbook run its tasks in the main process, so that a task is cheap and can run more than once.

It depends on internals of ansible-core 2.22.
"""

from __future__ import annotations

import copy
import functools
import gc
import hashlib
import json
import os
import pickle
import shutil
import tempfile
import time
from pathlib import Path
from types import SimpleNamespace

from ansible._internal._task import HostTaskResult, TaskContext, WireTaskResult
from ansible._internal._templating._engine import TemplateEngine
from ansible._internal._worker._inventory_rpc import InventoryRPC
from ansible.executor import module_common
from ansible.executor.task_executor import TaskExecutor
from ansible.plugins import action, loader, strategy
from ansible.utils.display import Display
from ansible.vars import clean, manager
from ansible.vars.hostvars import HostVars

TEMPLATES = set()  # the source of each template and expression that has run


def do_nothing(*_args, **_kwargs):
    return b""


NO_QUEUE = SimpleNamespace(send_callback=do_nothing, put=do_nothing)
INVENTORY = SimpleNamespace(add_host=InventoryRPC.add_host.__wrapped__, add_group=InventoryRPC.add_group.__wrapped__)


def execute(runner, host, task, variables, play_context, *, inventory=INVENTORY):
    """Do what a worker does, on copies of what it changes."""
    own_task = task.copy(exclude_parent=True, exclude_tasks=True)
    own_task._parent = task._parent
    variables = {**variables, "ansible_facts": dict(variables["ansible_facts"])}
    services = (runner._loader, plugin_loaders(), NO_QUEUE, runner._variable_manager)
    with TaskContext.create(own_task, variables, host.name) as context:
        context.inventory_rpc_client = inventory
        own_task.squash()
        result = TaskExecutor(host, play_context, *services).run()
        result.finalize_registered_values()
        own_task.ignore_errors, own_task.ignore_unreachable = result.ignore_errors, result.ignore_unreachable
        return HostTaskResult(host=host, task=own_task, utr=pickle.loads(pickle.dumps(result)))


def fork():
    """Return None in a child. The parent waits for it, restores the files of the project, and returns its exit code."""
    project = Path.cwd()
    saved = shutil.copytree(project, tempfile.mkdtemp(dir=project.parent), dirs_exist_ok=True)
    if not (child := os.fork()):
        return None
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    shutil.rmtree(project)
    os.rename(saved, project)
    os.chdir(project)
    return code


def with_fields(result, fields):
    """Return the result of a task whose module has also returned these fields."""
    changed = copy.copy(result.utr)
    changed.changed, changed.failed = fields.get("changed", changed.changed), fields.get("failed", changed.failed)
    changed.registered_values = {name: {**value, **fields} for name, value in (changed.registered_values or {}).items()}
    return HostTaskResult(host=result.host, task=result.task, utr=changed)


plugin_loaders = functools.cache(loader.get_plugin_loader_namespace)


def options_only(module_args, task_vars, templar, **_others):
    """Return a module without its code, which a simulated host does not need."""
    text = json.dumps({"ANSIBLE_MODULE_ARGS": module_args})
    return module_common._BuiltModule(
        b_module_data=f"params={text!r},".encode(),
        module_style="new",
        shebang=module_common._get_shebang("/usr/bin/python", task_vars, templar)[0],
        serialization_profile="legacy",
    )


def compile_once(method):
    compiled = {}

    def compile_source(engine, source, options):
        TEMPLATES.add(source)
        key = (source, options.escape_backslashes, options.overrides, engine.basedir)
        if key not in compiled:
            compiled[key] = method(engine, source, options)
        return compiled[key]

    return compile_source


def remember(function, results):
    """Like functools.cache, for arguments without a hash."""

    def call(*args, **kwargs):
        key = repr((args, kwargs))
        if key not in results:
            results[key] = function(*args, **kwargs)
        return results[key]

    return call


def install(run_task=execute):
    host_variables = {}
    configure_module = action.ActionBase._configure_module

    def configure(plugin, *args, **kwargs):
        action.modify_module = module_common.modify_module if plugin._connection.transport == "local" else options_only
        return configure_module(plugin, *args, **kwargs)

    def queue_task(runner, host, task, task_vars, play_context):
        job = {"host": host, "task": task, "task_vars": task_vars, "play_context": play_context}
        runner._queued_task_cache[host.name, task._uuid] = job
        host_variables.clear()
        runner._final_q = NO_QUEUE
        result = run_task(runner, host, task, task_vars, play_context)
        sent = WireTaskResult.create(host, result.task, result.utr)
        runner._results.append(runner._convert_wire_task_result_to_host_task_result(sent))
        runner._pending_results += 1

    def process_results(*args, process=strategy.StrategyBase._process_pending_results, **kwargs):
        results = process(*args, **kwargs)
        host_variables.clear()
        return results

    def template(engine, variable, *, render=TemplateEngine.template, **options):
        is_literal = variable is None or type(variable) in (bool, int, str)  # A template is a subclass of str.
        return variable if is_literal else render(engine, variable, **options)

    TemplateEngine.template = template
    HostVars.raw_get = remember(HostVars.raw_get, host_variables)
    strategy.StrategyBase._process_pending_results = process_results
    for each in (loader.action_loader, loader.module_loader):
        each.find_plugin_with_context = remember(each.find_plugin_with_context, {})
    connections = list(loader.connection_loader.all(path_only=True))
    clean.connection_loader = SimpleNamespace(all=lambda path_only: connections)
    manager.clean_facts = remember(manager.clean_facts, {})
    manager.get_vars_from_inventory_sources = manager.get_vars_from_path = lambda *_args: {}  # no group_vars
    hashlib.pbkdf2_hmac = functools.cache(hashlib.pbkdf2_hmac)
    gc.freeze()
    action.ActionBase._configure_module = configure
    strategy.StrategyBase._queue_task = queue_task
    strategy.results_thread_main = time.sleep = Display.prompt_until = do_nothing
    TemplateEngine._compile_template = compile_once(TemplateEngine._compile_template)
    TemplateEngine._compile_expression = compile_once(TemplateEngine._compile_expression)
