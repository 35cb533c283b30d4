# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host whose commands and servers answer in this process, and that records what a module does, in order.

It is for faults that real programs show only by accident, such as a second API server that is down during a restart.
The scenarios show that the real programs accept the recorded commands.
"""

from __future__ import annotations

import json
import os
import re
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import Any, NamedTuple, Optional

from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import LOCK_SECONDS
from ansible_collections.quorum.kube.plugins.module_utils._linux.host import CommandResult
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock, FakeHost

USUAL = object()
"""An answer that leaves the call to the earlier rules."""

_READS = re.compile(
    r"""(?x)
      kubectl\ (--\S+\ )*(get|auth|patch\ --local|rollout\ status|create\ .*dryRun=All)
    | systemctl\ (show|is-|list-) | journalctl | tcp\  | sshd\ -T | needs-restarting | dpkg-query | rpm\ --query
    | \S+\ (--version|-v|version)\b | \S*kubeadm\ (config\ (validate|images\ list)|token\ list|.*--dry-run)
    | \S*kubeadm\ .*--print-manifest
    | \S*ctr\ .*\ list\b | \S+:\d+/(?!v3/) | \S+:\d+/v3/(maintenance/status|cluster/member/list|kv/range|kv/txn)
    """
)
_NOISE = re.compile(
    r"\ --(kubeconfig=/etc/kubernetes/admin.conf|server=https://10.0.0.1:6443|(cache-dir|request-timeout|property)=\S+)"
    r"|(?<=-check)-[0-9a-f]{8}|(?<==test)-[0-9a-f]{8}"
)


class Fail(NamedTuple):
    """The answer of a command that fails, or of a server that is down."""

    message: str = "refused"
    rc: int = 1
    stdout: str = ""


class Tls(NamedTuple):
    """The files with which a client verifies the server, and logs in."""

    ca_cert: Optional[str] = None
    client_cert: Optional[str] = None
    client_key: Optional[str] = None


class Call(NamedTuple):
    """A command or a request. `line` lacks the flags that nearly each call has, and `argv` has them."""

    line: str
    stdin: str = ""
    argv: tuple[str, ...] = ()
    env: Any = None
    tls: Tls = Tls()
    server_name: str = ""


class _Clock(FakeClock):
    def __init__(self, on_sleep: Callable[[float], None]) -> None:
        super().__init__()
        self._on_sleep = on_sleep

    def sleep(self, seconds: float) -> None:
        super().sleep(seconds)
        self._on_sleep(seconds)


class SimulatedHost(FakeHost):
    """Each command succeeds without output, and each server returns 200, unless a rule of `on` says otherwise.

    Attributes:
        events: The changes and the waits of the last module, in order. A wait names what it reads.
        history: All calls, also those that only read.
        units: The process of each running systemd unit.
        crashing: The units and static pods that exit after a start.
        failing: A line that fails whatever the rules say.
    """

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.clock, self.atomic_move = _Clock(self._slept), self._move
        self.events: list[str] = []
        self.history: list[Call] = []
        self.units: dict[str, int] = {}
        self.enabled: set[str] = set()
        self.crashing: set[str] = set()
        self.failing = ""
        self._rules: list[tuple[str, list[Any]]] = []
        self._later: list[Callable[[], Any]] = []
        self._waits: list[set[str]] = []
        self._pid = 100
        self.file("/proc").mkdir()
        self.on("^systemctl ", self._systemctl)

    def on(self, pattern: str, *answers: Any) -> None:
        """Answer the calls that match a regular expression in turn, and repeat the last answer. The last rule wins.

        An answer is a text, a value for JSON, an HTTP status, a Fail, USUAL, or a function that gets the Call.
        """
        self._rules.append((pattern, list(answers)))

    def later(self, action: Callable[[], Any]) -> None:
        """Run `action` during the next pause of the module, as another process would."""
        self._later.append(action)

    def put(self, path: str, content: Any = "", mode: int = 0o644) -> None:
        """Create a file without an event. Content other than text becomes JSON."""
        os.makedirs(os.path.dirname(self.path(path)), exist_ok=True)
        with open(self.path(path), "w", encoding="utf-8") as file:
            file.write(content if isinstance(content, str) else json.dumps(content))
        os.chmod(self.path(path), mode)

    def start_units(self, *names: str) -> None:
        """Enable and start systemd units without an event."""
        self.enabled.update(names)
        self.units.update({name: self.next_pid() for name in names})

    def next_pid(self) -> int:
        self._pid += 1
        return self._pid

    def asked(self, pattern: str) -> list[Call]:
        """Return the calls that match a regular expression."""
        return [call for call in self.history if re.search(pattern, call.line)]

    @property
    def changes(self) -> list[str]:
        """The events that outlast the module."""
        return [event for event in self.events if not re.match(r"lock|wait|sleep|\w+ /tmp/", event)]

    def run_module(self, module: Any, /, **options: Any) -> dict[str, Any]:
        """Start a new list of events. It ends with the files that have changed in other ways than through Host."""
        self.events.clear()
        before = self._inodes()
        result = super().run_module(module, **options)
        after, named = self._inodes(), {event.split()[1] for event in self.events if " " in event}
        for path in sorted({*before, *after} - named):
            if before.get(path) != after.get(path):
                self.events.append(f"{'changed' if path in after else 'gone'} {path}")
        return result

    def run(self, argv, *, stdin="", env=None, check=False, **_options) -> CommandResult:
        line = _NOISE.sub("", " ".join(argv).replace(self.root, ""))
        answer = self._answer(Call(line, stdin, tuple(argv), env))
        if isinstance(answer, Fail) and check:
            raise OSError(None, answer.message, argv[0])
        if isinstance(answer, Fail):
            return CommandResult(answer.rc, answer.stdout, answer.message)
        return CommandResult(0, answer, "")

    def watch(self, argv, should_stop, timeout) -> CommandResult:
        result = self.run(argv)
        for _interval in range(5):
            self.tick()
            if should_stop([]):
                return CommandResult(-9, "", "")
        return CommandResult(result.rc, result.stdout + result.stderr, "")

    def request(self, client: Any, path: str, body: Optional[str] = None) -> tuple[int, bytes]:
        """Stand in for HttpClient.request."""
        tls = client.context if isinstance(client.context, Tls) else Tls()
        tls = Tls(*(file and file.removeprefix(self.root) for file in tls))
        answer = self._answer(
            Call(f"{client.address}:{client.port}{path}", body or "", (), None, tls, client.server_name)
        )
        if isinstance(answer, Fail):
            raise ConnectionRefusedError(111, answer.message)
        if isinstance(answer, tuple):
            return answer[0], json.dumps(answer[1]).encode()
        return (answer, b"") if isinstance(answer, int) else (200, answer.encode())

    def certificate(self, client: Any) -> bytes:
        """Stand in for HttpClient.certificate. The answer is PEM, and the path is /certificate."""
        if pem := self.request(client, "/certificate")[1]:
            return ssl.PEM_cert_to_DER_cert(pem.decode())
        raise ssl.SSLError("no certificate")

    def connect(self, target: tuple[str, int]) -> Any:
        """Stand in for socket.create_connection, and for a DNS query."""
        if isinstance(answer := self._answer(Call("tcp {}:{}".format(*target))), Fail):
            raise ConnectionRefusedError(111, answer.message)
        return nullcontext()

    def poll(self, read, until, timeout, interval):
        """Record a wait. One that lasts until its timeout reads only a few times, which saves CPU time."""
        with self._recorded_wait(timeout):
            return super().poll(read, until, timeout, max(interval, timeout / 6))

    def wait_before_step(self, subject, attempt, timeout, *, interval, **options):
        """Record it like any other wait, in each start of the module."""
        with self._recorded_wait(timeout):
            return super().wait_before_step(subject, attempt, timeout, interval=max(interval, timeout / 6), **options)

    @contextmanager
    def _recorded_wait(self, timeout: float) -> Iterator[None]:
        if self._waits:  # a part of another one
            yield
            return
        position, reads = len(self.events), set()
        self._waits.append(reads)
        try:
            yield
        finally:
            self._waits.pop()
            wait = f"wait {timeout:g} s: {', '.join(sorted(reads))}".removesuffix(": ")
            self.events.insert(position, "lock" if timeout == LOCK_SECONDS else wait)

    @contextmanager
    def open_atomic(self, path: str, mode: int = 0o644) -> Iterator[Any]:
        with super().open_atomic(path, mode) as file:
            yield file
        self.events.append(f"write {path} {self.file(path).stat().st_mode & 0o777:o}")

    def remove(self, path: str) -> None:
        if self.exists(path):
            self.events.append(f"remove {path}")
        super().remove(path)

    def tick(self) -> None:
        """Let the other processes of the host work."""
        while self._later:
            self._later.pop(0)()

    def _slept(self, seconds: float) -> None:
        if seconds >= 1 and not self._waits:
            self.events.append(f"sleep {seconds:g} s")
        self.tick()

    def _move(self, source: str, dest: str, unsafe_writes: bool = False) -> None:
        os.replace(source, dest)
        self.events.append(f"write {dest.removeprefix(self.root)}")

    def _answer(self, call: Call) -> Any:
        self.history.append(call)
        if not _READS.match(call.line):
            stdin = call.stdin.strip() if len(call.stdin) < 200 else "..."
            self.events.append(call.line if stdin in ("", "{}") else f"{call.line} < {stdin}")
        elif self._waits and not call.line.startswith("journalctl"):
            self._waits[-1].add(call.line.partition(" --output=")[0])
        if call.line == self.failing:
            return Fail("an injected fault")
        for pattern, answers in reversed(self._rules):
            if re.search(pattern, call.line):
                answer = answers.pop(0) if len(answers) > 1 else answers[0]
                answer = answer(call) if callable(answer) else answer
                if answer is not USUAL:
                    return json.dumps(answer) if isinstance(answer, (dict, list)) else answer or ""
        return ""

    def _systemctl(self, call: Call) -> Any:
        words = [word for word in call.argv[1:] if not word.startswith("--")]
        verb, name = words[0], words[-1]
        if verb in ("start", "restart"):
            self.units[name] = 0 if name in self.crashing else self.next_pid()
        elif verb == "stop":
            self.units.pop(name, None)
        elif verb == "enable":
            self.enabled.add(name)
        elif verb == "is-active" and not self.units.get(name):
            return Fail("inactive", 3)
        elif verb == "show":
            pid = self.units.get(name)
            state = "inactive" if pid is None else "active" if pid else "failed"
            return (
                f"ActiveState={state}\nSubState={'running' if pid else 'dead'}\nMainPID={pid or 0}\n"
                f"UnitFileState={'enabled' if name in self.enabled else 'disabled'}\n"
                f"FragmentPath=/etc/systemd/system/{name}.service\n"
            )
        return ""

    def _inodes(self) -> dict[str, tuple[int, ...]]:
        found = {}
        for directory, children, names in os.walk(self.root):
            children[:] = [name for name in children if name not in ("log", "proc", "run", "tmp")]
            for path in (f"{directory}/{name}" for name in names):
                stat = os.lstat(path)
                found[path.removeprefix(self.root)] = (stat.st_ino, stat.st_mode, stat.st_size, stat.st_mtime_ns)
        return found


def error(result: dict[str, Any]) -> str:
    """Return the message of a failed module without its advice, or "" if the module has succeeded."""
    return re.sub(r"(?m) \(expected .*", "", result["msg"]) if result.get("failed") else ""


def ignored_failures(new_host: Callable[[], SimulatedHost], scenario: Callable[[Any], dict[str, Any]]) -> list[str]:
    """Run a scenario once for each of its calls, which then fails. Return those despite which it reports success."""
    host = new_host()
    assert "" == error(scenario(host))
    ignored = []
    for line in sorted({call.line for call in host.history if not call.line.startswith("journalctl")}):
        host = new_host()
        host.failing = line
        if not scenario(host).get("failed"):
            ignored.append(line.partition(" --output=")[0])
    return ignored
