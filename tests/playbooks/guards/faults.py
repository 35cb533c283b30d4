# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs in ansible-playbook: a healthy cluster, the answers of a case, and a record of what the hosts are told to do.

With `each_step_fails`, the process forks before each step. In the child the step fails, or its host is lost, or another
run has taken the lock. The child ends as soon as a later step would change something.
"""

from __future__ import annotations

import json
import os
import re
import sys
from importlib import import_module
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.parameters import remove_values
from ansible.template import Templar
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import Request
from ansible_collections.quorum.kube.tests.playbooks.guards import debian
from ansible_collections.quorum.kube.tests.playbooks.lying_host import answers, in_process
from ansible_collections.quorum.kube.tests.playbooks.scale import converged

# The modules that disrupt or destroy, and those that check before or after them.
STEPS = re.compile(
    r"(api_server_update|cluster_lock|cluster_restore|control_plane_pods|control_plane_settings|etcd_defrag|etcd_member"
    r"|etcd_restore_info|etcd_service|etcd_upgrade_info|kubeadm|kubeadm_upgrade|kubelet_update|node_drain|node_services"
    r"|hook|reboot|release_binaries|unmanage|uri)( |$)|cluster_identity \w|membership_info wait|os_updates installed"
    r"|service_config \w+ verify|firewall .*openings|node_rescue (issue|renew|sign|verify)|backup_repository .*upload"
    r"|node_certificates renew|(hosts_file|ssh_trust_key) absent|volume_restore"
)
# These are steps only in playbooks/ and in the role etcd, and with such options.
GENERAL_MODULES = ("command", "originals", "remove_files", "systemd_service")
GENERAL_OPTIONS = re.compile(r'\bmv |"restore"|v2store|"save"|--no-block|"/etc/etcd/pki"|cluster\.json|"stopped"')
DETAILS = ("command", "step", "state", "name", "member", "due_hook", "until")
FLAGS = (
    "check_units",
    "exclusive",
    "openings",
    "record",
    "renew_all",
    "replaces",
    "required",
    "save_keys",
    "unmanaged",
    "unready_node",
    "upload",
    "upload_volumes",
    "verify",
    "wait",
    "was_unready",
)
HARMLESS = re.compile(
    r"cluster_lock|node_drain (schedulable|recovered|annotated \S+ after_uncordon)|control_plane_settings keys"
    r"|hook before_uncordon"
)
OTHER_RUN = {"lease": {"holder": {"playbook": "site", "user": "bob"}, "seconds_left": 60}}
FAULTS = {"fails": {"failed": True, "msg": "an injected fault"}, "is down": None, "is locked": OTHER_RUN}
WENT_ON = 64


def describe(module, options):
    if module == "shell":
        return "reboot" if "systemctl reboot" in options["command"] else ""
    options = {"state": "drained", **options} if module == "node_drain" else options
    details = [str(options[name]) for name in DETAILS if options.get(name)]
    return " ".join([module, *details, *(name for name in FLAGS if options.get(name))])


def merged(old, new):
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return new
    return {**old, **{key: merged(old.get(key), value) for key, value in new.items()}}


def nodes(_nodes=answers.nodes):
    template = json.dumps(_nodes()[0])
    return [
        json.loads(template.replace("master-1", name).replace("10.0.0.1", address))
        for name, address in answers.ADDRESSES.items()
    ]


def upgrade_info(host, options):
    return {**answers.upgrade_info(host, options), **({} if options["objects"] else {"objects": answers.OMIT})}


def slurp(host, options):
    is_unsaved = "admin.conf" in options["src"] and not converged.KUBECONFIG.exists()
    return answers.slurp(host, options) if is_unsaved else converged.slurp(host, options)


def settings_info(host, options):
    checksum = Request(**options["requested"]).checksum
    return merged(converged.control_plane_settings_info(host, options), {"state": {"checksum": checksum}})


class Faults:
    """The record of one run."""

    def __init__(self):
        self.case = json.loads(os.environ["FAULTS"])
        self.steps, self.went_on, self.tried = [], [], set()
        self.runner, self.batch = None, 0
        self.received = []  # all calls, with their options
        self.is_probing, self.ignores_failure = False, {}
        self.task = self.execution = self.reply = None
        self.calls = []  # of the current execution, which is one task on one host
        self.injected = self.lost_host = None  # only in a child

    def run_task(self, *job):
        self.task, self.execution, self.calls = job[2], object(), []
        if self.runner is not job[0]:  # Each batch of a play has its own.
            self.runner, self.batch = job[0], self.batch + 1
        first, place = len(self.received), (self.task._uuid, self.batch)
        result = in_process.execute(*job)
        if self.case.get("golden") and not self.injected:
            self.annotate(job, result, first, place)
        is_serial = result.task.throttle == 1 or len({host for host, _call in self.calls}) > 1
        for host, call in self.calls:
            title = call + " (one at a time)" * is_serial
            if not self.steps or self.steps[-1][:2] != (place, title) or host in self.steps[-1][2]:
                self.steps.append((place, title, []))
            self.steps[-1][2].append(host)
        return result

    def annotate(self, job, result, first, place):
        """Add the task and its policy to the calls from `first` on. A second execution shows what a failure does."""
        task = result.task
        if len(self.received) > first and self.task._uuid not in self.ignores_failure:
            self.is_probing = True
            self.ignores_failure[self.task._uuid] = not in_process.execute(*job).utr.failed
            self.is_probing = False
        if task.delegate_to == "localhost" and not result.utr.skipped:
            self.received.append({"host": "controller", "module": task.action.rpartition(".")[2], "options": task.args})
        if len(self.received) == first:
            return
        throttle = Templar(variables=job[3]).template(self.task.throttle)  # The result of a loop has only the template.
        policy = policy_of(task, int(throttle), self.ignores_failure.get(self.task._uuid))
        for call in self.received[first:]:
            call.update(task=place, path=self.task.get_path(), policy=policy)

    def receive(self, _path, entry):
        if self.is_probing:
            self.reply = FAULTS["fails"]
            return
        host, module, options = entry["host"], entry["kind"], entry["options"]
        call = describe(module, entry if module == "shell" else options)
        if module == "command" and "/hooks/" in self.task.get_path():
            call = f"hook {options.get('cmd') or options['_raw_params']}"
        self.reply = self.reply_to(host, call)
        self.received.append({"host": host, "module": module, "options": options})
        if module in GENERAL_MODULES and re.search("/playbooks/|/roles/etcd/", self.task.get_path()):
            call = self.task.name if GENERAL_OPTIONS.search(json.dumps(options)) else ""
        elif not STEPS.match(call):
            call = ""
        if call and not options.get("_ansible_check_mode"):
            self.calls.append((host, call))
            self.try_faults(host, call)
        if self.reply is None or host == self.lost_host:
            raise AnsibleConnectionFailure(f"{host} is down")

    def reply_to(self, host, call):
        replies = [reply for pattern, reply in self.case["answers"].items() if re.match(pattern, f"{host} {call}")]
        return FAULTS[replies[0]] if replies and isinstance(replies[0], str) else next(iter(replies), {})

    def try_faults(self, host, call):
        if self.injected:
            task, execution = self.injected
            is_later = task != self.task._uuid or execution is self.execution  # Other hosts run the task at once.
            if is_later and host != self.lost_host and not HARMLESS.match(call):
                os._exit(WENT_ON)
        elif self.case["each_step_fails"] and (key := (self.task._uuid, host.partition("-")[0])) not in self.tried:
            self.tried.add(key)
            for fault in faults_of(call):
                if (code := in_process.fork()) is None:
                    self.injected, self.reply = (self.task._uuid, self.execution), FAULTS[fault]
                    self.lost_host = host if self.reply is None else None
                    return
                if code not in (2, 4):
                    self.went_on.append(f"{call}: {host} {fault}")

    def result(self, host, module, options):
        fields = answers.plain(answers.honest_fields(host, module, options))
        if module == "survey":  # `HOST survey MODULE` answers one of its calls.
            names = (call["module"].rpartition(".")[2] for call in options["calls"])
            replies = (self.reply_to(host, f"survey {name}") or {} for name in names)
            fields["results"] = list(map(merged, fields["results"], replies))
        if options.get("_ansible_verbosity", 0) >= 3:
            fields["invocation"] = invocation(module, options)
        return self.reply if self.reply.get("failed") else merged(fields, self.reply)

    def end(self, code):
        if self.injected:
            os._exit(code)
        steps = [step_text(title, hosts) for _task, title, hosts in self.steps]
        Path("record.json").write_text(json.dumps({"steps": steps, "goes_on_after": self.went_on}), encoding="utf-8")
        Path("calls.json").write_text(json.dumps(self.received), encoding="utf-8")
        raise SystemExit(code)

    def install(self):
        converged.install(Path("hosts.yml"))
        converged.CONTROL_PLANE = [name for name in answers.ADDRESSES if name.startswith(("master", "vm"))]
        answers.ETCD_MEMBERS[:] = map(answers.etcd_member, converged.CONTROL_PLANE)
        answers.ANSWERS.update(
            cluster_lock={"lease": None, "conflict": answers.OMIT},
            control_plane_settings_info=settings_info,
            slurp=slurp,
            upgrade_info=upgrade_info,
            find={"files": [{"path": "/bin/systemctl"}]},
            etcd_upgrade_info={**answers.ANSWERS["etcd_upgrade_info"], "members": list(converged.CONTROL_PLANE)},
        )
        if self.case.get("debian"):
            debian.install()
        answers.log, answers.result, answers.nodes, sys.exit = self.receive, self.result, nodes, self.end
        display = Display.display
        Display.display = lambda *args, **options: None if self.injected else display(*args, **options)
        in_process.install(self.run_task)


def invocation(module, options):
    """Return the options as a module does with -vvv: without those that it declares as no_log."""
    shown = {name: value for name, value in options.items() if not name.startswith("_ansible_")}
    if module == "survey":  # It returns none.
        return {}
    if not (answers.ROOT / f"plugins/modules/internal/{module}.py").exists():
        return {"module_args": shown}
    spec = import_module(f"ansible_collections.quorum.kube.plugins.modules.internal.{module}").ARGUMENT_SPEC
    return {"module_args": remove_values(shown, ArgumentSpecValidator(spec).validate(shown)._no_log_values)}


def policy_of(task, throttle, ignores_failure):
    """Return how Ansible has run a task, in words. `ignores_failure` is None for a task on the controller."""
    if ignores_failure is None:
        policy = []
    elif ignores_failure or task.ignore_errors:
        policy = ["a failure is ignored"]
    elif task.any_errors_fatal or task.get_play().max_fail_percentage == 0:
        policy = ["a failure stops all"]
    else:
        policy = ["a failure stops the host"]
    others = {
        "one at a time": throttle == 1,
        "the host may be down": task.ignore_unreachable,
        "without root": not task.become,
        "no_log": task.no_log,
    }
    return policy + [text for text, applies in others.items() if applies]


def faults_of(call):
    if call.startswith("cluster_lock"):  # A run needs only half of the locks, and an unlock is a courtesy.
        return ["is locked"] if call == "cluster_lock" else []
    return [] if call == "reboot" else ["fails", "is down"]


def step_text(title, hosts):
    if title.startswith("cluster_lock") and len(hosts) == len(converged.CONTROL_PLANE):
        return "unlock" if "absent" in title else "lock"
    return f"{', '.join(hosts)} - {title}".replace("master-", "m").replace("node-", "n")
