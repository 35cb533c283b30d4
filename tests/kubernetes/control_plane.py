# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real control plane on loopback: etcd, kube-apiserver and kube-scheduler in a temporary directory."""

from __future__ import annotations

import ctypes
import json
import os
import secrets
import shutil
import signal
import subprocess
import tempfile
import time
import urllib.request
from contextlib import ExitStack
from pathlib import Path
from types import TracebackType
from typing import Any, Callable

from ansible_collections.quorum.kube.tests.kubernetes.admission import AdmissionSyncClient
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response
from ansible_collections.quorum.kube.tests.kubernetes.ports import reserved_port

HOST = "127.0.0.1"
READY_SECONDS = 90
SERVICE_SUBNET = "10.0.0.0/24"
ADMISSION_OFF = "ServiceAccount,TaintNodesByCondition"
PR_SET_PDEATHSIG = 1
# With fewer garbage collections, the programs need less CPU time and more memory.
GO_SETTINGS = {"GOGC": "400"}


class ControlPlaneError(Exception):
    """A process exited early or did not become ready. The message includes the end of its log."""


class ControlPlane:
    """A context manager that starts the processes and always stops them.

    `feature_gates` apply to the API server and the scheduler. `scheduler_config` is a KubeSchedulerConfiguration
    without `clientConnection`. At verbosity 10, the scheduler logs each plugin's score for each feasible node.
    """

    def __init__(
        self,
        binaries: Binaries,
        *,
        feature_gates: dict[str, bool] | None = None,
        scheduler: bool = True,
        scheduler_config: dict[str, Any] | None = None,
        admission_off: str = ADMISSION_OFF,
        scheduler_verbosity: int = 0,
        client_ca: Path | None = None,
        admission_config: Path | None = None,
        encryption_config: Path | None = None,
        service_subnet: str = SERVICE_SUBNET,
    ) -> None:
        self.binaries = binaries
        self._gates = ",".join(f"{name}={str(state).lower()}" for name, state in sorted((feature_gates or {}).items()))
        self._with_scheduler = scheduler
        self._scheduler_config = scheduler_config
        self._admission_off = admission_off
        self._scheduler_verbosity = scheduler_verbosity
        self._client_ca = [f"--client-ca-file={client_ca}"] if client_ca else []
        self._admission = [f"--admission-control-config-file={admission_config}"] if admission_config else []
        self._encryption = [f"--encryption-provider-config={encryption_config}"] if encryption_config else []
        self._services = [f"--service-cluster-ip-range={service_subnet}"]
        if ":" in service_subnet.partition(",")[0]:  # The endpoint of the Service `kubernetes` would need IPv6, too.
            self._services.append("--endpoint-reconciler-type=none")
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._ports = ExitStack()
        self._directory = Path()
        self._token = secrets.token_hex(16)
        self._port = 0
        self._apiserver_flags: list[str] = []
        self.client: Client
        self.etcd_address: str

    def __enter__(self) -> ControlPlane:
        self._directory = Path(tempfile.mkdtemp(prefix="quorum-kube-"))
        try:
            self._start_etcd_and_apiserver()
            if self._with_scheduler:
                self.start_scheduler(self._scheduler_config)
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
            self.require_controllers()
        finally:
            self.stop()

    @property
    def version(self) -> str:
        """The version of the running API server, such as `1.37.2`."""
        return str(self.client.request("GET", "/version").body["gitVersion"]).lstrip("v")

    def log(self, name: str) -> Path:
        """Return the log file of a process. `stop` deletes it."""
        return self._directory / f"{name}.log"

    @property
    def kubeconfig(self) -> Path:
        """The administrator's kubeconfig. It exists after `start_scheduler` or `write_kubeconfig`."""
        return self._directory / "kubeconfig"

    def write_kubeconfig(self, token: str = "") -> Path:
        """Write a kubeconfig for a token, by default the administrator's."""
        return self._write("token.kubeconfig" if token else "kubeconfig", json.dumps(self._kubeconfig(token)))

    def new_client(self) -> Client:
        """Return a client for another thread. The caller closes it."""
        return Client(HOST, self._port, self._token)

    def renew_client(self) -> None:
        """Replace `client` with one that remembers no connection and no object."""
        self.client.close()
        self.client = AdmissionSyncClient(HOST, self._port, self._token)

    def stop(self) -> None:
        """Stop the processes and remove their directory."""
        if hasattr(self, "client"):
            self.client.close()
        for name in ("kube-controller-manager", "kube-scheduler", "kube-apiserver", "etcd"):
            self._terminate(name)
        self._ports.close()
        shutil.rmtree(self._directory, ignore_errors=True)

    def stop_scheduler(self) -> None:
        self._terminate("kube-scheduler")

    def start_scheduler(self, config: dict[str, Any] | None = None) -> None:
        """Start or restart the scheduler."""
        self._terminate("kube-scheduler")
        port = self._ports.enter_context(reserved_port())
        kubeconfig = self.write_kubeconfig()
        settings: dict[str, Any] = {
            "apiVersion": "kubescheduler.config.k8s.io/v1",
            "kind": "KubeSchedulerConfiguration",
        }
        settings.update(config or {})
        settings["clientConnection"] = {"kubeconfig": str(kubeconfig), "qps": 5000, "burst": 5000}
        settings["leaderElection"] = {"leaderElect": False}
        settings.setdefault("podInitialBackoffSeconds", 1)
        settings.setdefault("podMaxBackoffSeconds", 1)
        file = self._write("scheduler.json", json.dumps(settings))
        arguments = [f"--config={file}", f"--secure-port={port}", f"--bind-address={HOST}"]
        arguments += [f"--cert-dir={self._directory / 'scheduler'}", *self._gate_arguments()]
        arguments += [f"--v={self._scheduler_verbosity}"]
        self._start("kube-scheduler", self.binaries.kube_scheduler, arguments)
        probe = Client(HOST, port, self._token)
        try:
            self._wait("kube-scheduler", lambda: probe.request("GET", "/healthz").status == 200)
        finally:
            probe.close()

    def start_controllers(self, *controllers: str, flags: tuple[str, ...] = ()) -> None:
        """Start kube-controller-manager, from the directory of kube-apiserver, without waiting for it."""
        arguments = [f"--kubeconfig={self.write_kubeconfig()}", f"--controllers={','.join(controllers)}"]
        arguments += ["--leader-elect=false", "--secure-port=0", "--kube-api-qps=1000", "--kube-api-burst=1000"]
        arguments += ["--pvclaimbinder-sync-period=1s", *flags]
        name = "kube-controller-manager"
        self._start(name, self.binaries.kube_apiserver.with_name(name), arguments)

    def require_controllers(self) -> None:
        """Raise an error if the controllers have exited, because nothing has waited for their start."""
        if "kube-controller-manager" in self._processes:
            self._require_running("kube-controller-manager")

    def stop_controllers(self) -> None:
        self._terminate("kube-controller-manager")

    def kill_apiserver(self) -> None:
        """End kube-apiserver at once, in the middle of its requests."""
        self._processes["kube-apiserver"].kill()

    def restart_apiserver(self, *flags: str) -> None:
        """Restart kube-apiserver. The flags replace those of the same names that it has first started with."""
        names = {flag.partition("=")[0] for flag in flags}
        kept = [flag for flag in self._apiserver_flags if flag.partition("=")[0] not in names]
        self._terminate("kube-apiserver")
        self._start("kube-apiserver", self.binaries.kube_apiserver, [*kept, *flags])
        self.renew_client()
        self._wait("kube-apiserver", lambda: self.client.request("GET", "/readyz").status == 200)

    def _start_etcd_and_apiserver(self) -> None:
        etcd_port, peer_port, self._port = (self._ports.enter_context(reserved_port()) for _each in range(3))
        etcd = self.etcd_address = f"http://{HOST}:{etcd_port}"
        peer = f"http://{HOST}:{peer_port}"
        self._start(
            "etcd",
            self.binaries.etcd,
            [
                f"--data-dir={self._directory / 'etcd'}",
                f"--listen-client-urls={etcd}",
                f"--advertise-client-urls={etcd}",
                f"--listen-peer-urls={peer}",
                f"--initial-advertise-peer-urls={peer}",
                f"--initial-cluster=default={peer}",
                "--unsafe-no-fsync",
            ],
        )
        self._wait("etcd", lambda: _health(f"{etcd}/health"))
        key = self._service_account_key()
        tokens = self._write("tokens.csv", f'{self._token},admin,admin,"system:masters"\n')
        self._apiserver_flags = [
            f"--etcd-servers={etcd}",
            f"--cert-dir={self._directory / 'apiserver'}",
            f"--secure-port={self._port}",
            f"--bind-address={HOST}",
            "--service-account-issuer=https://kubernetes.default",
            f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
            f"--token-auth-file={tokens}",
            *self._client_ca,
            *self._admission,
            *self._encryption,
            "--authorization-mode=RBAC",
            *self._services,
            f"--disable-admission-plugins={self._admission_off}",
            "--allow-privileged=true",
            "--max-requests-inflight=2000",
            *self._gate_arguments(),
        ]
        self._start("kube-apiserver", self.binaries.kube_apiserver, self._apiserver_flags)
        self.client = AdmissionSyncClient(HOST, self._port, self._token)
        self._wait("kube-apiserver", lambda: self.client.request("GET", "/readyz").status == 200)
        self._wait("kube-apiserver", lambda: self.client.request("GET", "/api/v1/namespaces/default").status == 200)
        priorities = "/apis/scheduling.k8s.io/v1/priorityclasses/system-node-critical"
        self._wait("kube-apiserver", lambda: self.client.request("GET", priorities).status == 200)

    def _service_account_key(self) -> Path:
        path = self._directory / "service-account.key"
        command = ["openssl", "genrsa", "-out", str(path), "2048"]
        subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True)
        return path

    def _kubeconfig(self, token: str) -> dict[str, Any]:
        return {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "default",
            "clusters": [{"name": "c", "cluster": {"server": self.client.address, "insecure-skip-tls-verify": True}}],
            "users": [{"name": "u", "user": {"token": token or self._token}}],
            "contexts": [{"name": "default", "context": {"cluster": "c", "user": "u"}}],
        }

    def _gate_arguments(self) -> list[str]:
        return [f"--feature-gates={self._gates}"] if self._gates else []

    def _write(self, name: str, text: str) -> Path:
        """Replace the file atomically, because a program that is starting may read it."""
        new = self._directory / f"{name}.new"
        new.write_text(text)
        new.chmod(0o600)
        return new.replace(self._directory / name)

    def _start(self, name: str, binary: Path, arguments: list[str]) -> None:
        with open(self._directory / f"{name}.log", "wb") as log:
            self._processes[name] = subprocess.Popen(
                [str(binary), *arguments],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                cwd=self._directory,
                env={**os.environ, **GO_SETTINGS},
                start_new_session=True,
                preexec_fn=_die_with_parent,  # noqa: PLW1509 - it calls nothing but prctl
            )

    def _terminate(self, name: str) -> None:
        process = self._processes.pop(name, None)
        if process is None:
            return
        process.terminate()
        try:
            process.wait(2)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()

    def _wait(self, name: str, ready: Callable[[], bool]) -> None:
        deadline = time.monotonic() + READY_SECONDS
        while time.monotonic() < deadline:
            try:
                if ready():
                    return
            except OSError:
                pass
            self._require_running(name)
            time.sleep(0.05)
        raise ControlPlaneError(f"{name} was not ready within {READY_SECONDS} s: {self._log_tail(name)}")

    def _require_running(self, name: str) -> None:
        if self._processes[name].poll() is not None:
            raise ControlPlaneError(f"{name} exited with {self._processes[name].returncode}: {self._log_tail(name)}")

    def _log_tail(self, name: str) -> str:
        return (self._directory / f"{name}.log").read_text(errors="replace")[-2000:]


def must(response: Response) -> dict[str, Any]:
    """Assert that a request succeeded, and return the object."""
    assert response.accepted, f"{response.status}: {response.message}"
    return response.body


def _health(url: str) -> bool:
    with urllib.request.urlopen(url, timeout=2) as response:
        return b"true" in response.read()


def _die_with_parent() -> None:
    """Have Linux kill the child when this process exits, even after SIGKILL."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    if os.getppid() == 1:
        os._exit(1)
