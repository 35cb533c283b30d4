# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run apt or dnf on a host that may have just booted, and record the packages that a role installs."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from fnmatch import fnmatchcase

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration, scaled
from ..._downloads.mirrors import Downloads
from ..._linux.host import CommandResult, Host
from ..._linux.installation import STATE_DIR

BUSY_SECONDS = 600
"""How long to wait for cloud-init, and for another package manager."""
KEEP_FILES = "--force-confold"
DNF_NO_EXCLUDES = "--setopt=disable_excludes=all,*"
"""dnf 5 has no --disableexcludes. dnf 4 needs `all`, and dnf 5 `*`."""
_APT = ("apt-get", "--yes", "--quiet", f"-oDPkg::Options::={KEEP_FILES}", "-oAcquire::Retries=3")
_DNF = ("dnf", "--assumeyes", "--quiet")
_LOCKED = re.compile(r"Could not get lock|Unable to (acquire|lock)|was locked by another process")
_NO_MATCH = re.compile(r"No match|find a match|^exit code 1$", re.MULTILINE)  # A quiet list of dnf 5 prints nothing.
_APT_ROW = re.compile(r"^Inst ([^\s:]+)\S* (?:\[\S+\] )?\((\S+)", re.MULTILINE)  # Inst NAME [OLD] (NEW ...)
_DNF_ROW = re.compile(r"^(\S+)\.\w+\s+(\d\S*)", re.MULTILINE)  # NAME.ARCH VERSION REPOSITORY
_ATTEMPTS = 3
_POLICY = "/usr/sbin/policy-rc.d"
_NO_START = "#!/bin/sh\n# Written by quorum.kube during an installation.\nexit 101\n"
# A record is a directory with one file per package. These are their contents.
REQUESTED = "installed by quorum.kube\n"
DEPENDENCY = "came along\n"
_RECORDS = ("*.installed", "container_runtime/packages", "kubeadm-packages")  # of all roles, in STATE_DIR
HAD_SETTINGS = f"{STATE_DIR}/had-settings"
"""Has a file for each package that was removed but not purged before a role installed it."""
# By default, apt keeps packages that are only suggested, such as perl for debconf.
AUTOREMOVE = ["--option", "APT::AutoRemove::SuggestsImportant=false", "--autoremove", "remove"]


def uses_apt(host: Host) -> bool:
    """Return whether the host uses apt and can therefore purge packages."""
    return host.which("apt-get") is not None


def wait_for_cloud_init(host: Host, *, begins_step: bool = False) -> str:
    """Wait until cloud-init has finished. Return what it still does after BUSY_SECONDS, or "".

    `cloud-init status --wait` never returns if cloud-init is installed but has not started in this boot.
    """

    def units() -> list[str]:
        jobs = host.run(["systemctl", "list-jobs", "--no-legend", "cloud-*.service"]).stdout
        return re.findall(r"(cloud-(?:config|final|init-local|init-network|init)\.service) +start", jobs)

    if not host.exists("/etc/cloud"):
        return ""
    if begins_step:
        busy = host.wait_before_step("cloud-init", units, BUSY_SECONDS, interval=1)
    else:
        busy = host.poll(units, lambda names: not names, BUSY_SECONDS, interval=1)
    return f"{busy[0]} has not finished after {duration(BUSY_SECONDS)}" if busy else ""


class PackageManager:
    """apt or dnf with the proxy. Each command waits for cloud-init and for the lock.

    With `begins_step`, the module has changed nothing before the first command, and returns during its waits.
    """

    def __init__(self, host: Host, downloads: Downloads, *, begins_step: bool = False) -> None:
        self._begins_step = begins_step
        self.host, self.is_apt, self._downloads = host, uses_apt(host), downloads
        # needrestart would restart services, such as etcd, on all hosts at once.
        self._env = {"DEBIAN_FRONTEND": "noninteractive", "NEEDRESTART_SUSPEND": "1", **downloads.environment()}
        if error := wait_for_cloud_init(host, begins_step=begins_step):
            raise InputError([Problem("cloud-init", error, "a finished boot; see cloud-init status --long")])

    def run(self, *args: str, cwd: str = "") -> CommandResult:
        """Run apt-get or dnf."""
        return self.unlocked([*(_APT if self.is_apt else _DNF), *args], cwd)

    def unlocked(self, argv: Sequence[str], cwd: str = "") -> CommandResult:
        """Run a command until it gets the lock. Raise InputError if another process keeps it for BUSY_SECONDS."""
        results: list[CommandResult] = []

        def obstacles() -> list[str]:
            error = results[-1].error
            return error.splitlines()[:1] if _LOCKED.search(error) else []

        def attempt() -> list[str]:
            results.append(self.host.run(argv, env=self._env, cwd=cwd))
            return obstacles()

        if self._begins_step:
            self.host.wait_before_step("another package manager", attempt, BUSY_SECONDS, interval=2, watch=obstacles)
            self._begins_step = False
        else:
            self.host.poll(attempt, lambda found: not found, BUSY_SECONDS, interval=2)
        if lines := obstacles():
            found = f"still locked after {duration(BUSY_SECONDS)}: {lines[0]}"
            raise InputError([Problem("package manager", found, "no other process; wait for it, and repeat the run")])
        return results[-1]

    def output(self, *args: str, accepted: int = 0) -> str:
        """Return the output of apt-get or dnf. Raise InputError unless its exit code is 0 or `accepted`."""
        result = self.run(*args)
        if result.rc not in (0, accepted):
            raise InputError([self.problem(f"{'apt-get' if self.is_apt else 'dnf'} {args[0]}", result.error)])
        return result.stdout

    def problem(self, place: str, error: str, packages: Collection[str] = ()) -> Problem:
        """Return the problem for the output of a command that has failed, perhaps for these packages."""
        if "restic" in packages and not self.is_apt and _NO_MATCH.search(error):
            return Problem(
                "restic", "in no repository of the host", "that package from EPEL; run dnf install epel-release"
            )
        modules = [name for name in packages if re.match(r"kernel-.*modules-extra-", name)]
        if modules and _NO_MATCH.search(error):  # Rocky and Alma withdraw them after each minor release.
            expected = "a kernel for which they have this package; run dnf upgrade, reboot the host, and repeat the run"
            return Problem(", ".join(modules), "in none of the host's repositories", expected)
        port = self._downloads.proxy.url.rpartition(":")[2]
        if port and re.search(rf"\b407 +Proxy|\b401 +Unauthorized \[IP: \S+ {port}\]", error):  # tinyproxy returns 401
            return self._downloads.proxy_login_problem()
        lines = dict.fromkeys(re.findall(r"^(?:E|W|Error): +(.*)", error, re.MULTILINE) or error.splitlines()[-3:])
        proxy = "check kube_http_proxy and kube_no_proxy" if self._downloads.proxy.url else "or set kube_http_proxy"
        expected = f"packages that the host can install; check its package sources, {proxy}"
        # The first failed download stands for the others.
        failed = [line for line in lines if "Failed to fetch" in line or "Some index files" in line]
        return Problem(place, "; ".join([line for line in lines if line not in failed[1:]][:4]), expected)

    def missing(self, names: Sequence[str]) -> list[str]:
        """Return the packages that are not installed in the requested version, as in `kubelet=1.37.2`."""
        return [name for name in names if not self._is_installed(*self._native([name]))]

    def _native(self, names: Sequence[str]) -> list[str]:
        """Return each NAME=VERSION in the notation that selects any build of that version."""
        return [re.sub(r"=([\d.]+)$", r"=\1-*" if self.is_apt else r"-\1", name) for name in names]

    def _is_installed(self, package: str) -> bool:
        if not self.is_apt:
            return self.host.run(["rpm", "--query", package]).rc == 0
        name, dummy, version = package.partition("=")
        return fnmatchcase(self._dpkg_state(name), f"installed {version or '*'}")

    def _dpkg_state(self, name: str) -> str:
        return self.host.run(["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Version}", name]).stdout

    def install(self, names: Sequence[str], record: str = "", start: bool = True) -> None:
        """Install packages, and add them to a record first. If that fails, refresh the lists and try again."""
        # pkgs.k8s.io excludes its packages, and the roles hold theirs.
        flags = ["--allow-change-held-packages", "--no-remove"] if self.is_apt else [DNF_NO_EXCLUDES]
        refresh_error = ""
        for attempt in range(_ATTEMPTS + 1):
            if attempt:
                self.host.clock.sleep(5 * (attempt - 1))
                refresh_error = self.refresh()
            self._record_settings([re.split("[=:]", name)[0] for name in names])
            if record:
                self._record(record, names)
            with self._services_start(start):
                if not (error := self.run("install", *flags, *self._native(names)).error):
                    return
        raise InputError([self.problem(", ".join(names), f"{refresh_error}\n{error}", names)])

    def refresh(self) -> str:
        """Refresh the lists, and complete an interrupted installation. Return the errors, which may be unrelated."""
        if not self.is_apt:
            return self.run("clean", "expire-cache").error
        self.unlocked(["dpkg", KEEP_FILES, "--configure", "--pending"])
        return self.run("update").stderr

    def check(self, names: Sequence[str]) -> dict[str, str]:
        """Return the version of each package that an installation would add. Raise InputError if one is not offered.

        apt refreshes only a temporary copy of its lists.
        """
        host, errors, names = self.host, "", self._native(names)
        if not self.is_apt:
            results = [self.run("list", DNF_NO_EXCLUDES, name) for name in names]
            if errors := "\n".join(result.error for result in results).strip():
                failed = [name for name, result in zip(names, results) if result.rc]
                raise InputError([self.problem("packages", errors, failed)])
            return dict(_DNF_ROW.findall("\n".join(result.stdout for result in results)))
        simulation = self.run("--simulate", "install", *names)
        if simulation.rc or self._download_error(names[0]):
            lists = host.path(f"{host.tmpdir()}/lists")
            os.makedirs(f"{lists}/partial", exist_ok=True)
            private = [f"-oDir::State::Lists={lists}", "-oDir::Cache::pkgcache=", "-oDir::Cache::srcpkgcache="]
            # Its helpers would have no access to the directory, and its hooks would change the host.
            private += ["-oAPT::Sandbox::User=root", f"--config-file={self._without_hooks()}"]
            refresh_error = self.run(*private, *_impatient(), "update").stderr
            simulation = self.run(*private, "--simulate", "install", *names)
            error = simulation.error or self._download_error(names[0], *private)
            errors = f"{refresh_error}\n{error}" if error else ""
        if errors:
            raise InputError([self.problem("packages", errors)])
        return dict(_APT_ROW.findall(simulation.stdout))

    def _download_error(self, name: str, *options: str) -> str:
        """The lists can be complete although their server is out of reach."""
        options += ("-oAPT::Sandbox::User=root", *_impatient())
        return self.run(*options, "download", name, cwd=self.host.tmpdir()).error

    def _without_hooks(self) -> str:
        path = f"{self.host.tmpdir()}/apt.conf"
        hooks = ("Pre-Invoke", "Post-Invoke", "Post-Invoke-Success")
        self.host.write(path, "".join(f"#clear APT::Update::{hook};\n" for hook in hooks))
        return self.host.path(path)

    def _record(self, directory: str, packages: Sequence[str]) -> None:
        """Record the packages and the dependencies that apt will add. dnf tracks those by itself."""
        requested = self.missing([re.split("[=:]", package)[0] for package in packages])
        added = simulate_apt(self.host, ["install", *self._native(packages)], r"^Inst ([^\s:]+)\S* \(")
        for name, reason in {**dict.fromkeys(added, DEPENDENCY), **dict.fromkeys(requested, REQUESTED)}.items():
            if self.host.read(f"{directory}/{name}") not in (reason, REQUESTED):
                self.host.write(f"{directory}/{name}", reason)
        self._record_settings(added.difference(requested))

    def _record_settings(self, names: Collection[str]) -> None:
        for name in names:
            if self.is_apt and self._dpkg_state(name).startswith("config-files "):
                self.host.write(f"{HAD_SETTINGS}/{name}", "")

    @contextmanager
    def _services_start(self, start: bool) -> Iterator[None]:
        """Keep Debian's packages from starting their services (invoke-rc.d(8)). Also undo an interrupted run."""
        host, saved = self.host, f"{_POLICY}.before-quorum.kube"
        if self.is_apt and not start and host.read(_POLICY) != _NO_START:
            if host.exists(_POLICY):
                os.replace(host.path(_POLICY), host.path(saved))
            host.write(_POLICY, _NO_START, 0o755)
        try:
            yield
        finally:
            if host.read(_POLICY) == _NO_START:
                host.remove(_POLICY)
            if host.exists(saved):
                os.replace(host.path(saved), host.path(_POLICY))


def _impatient() -> list[str]:
    return ["-oAcquire::Retries=1", f"-oAcquire::http::Timeout={scaled(15):.0f}"]


def simulate_apt(host: Host, arguments: list[str], pattern: str) -> set[str]:
    """Return the matches in a dry run of apt-get; none if it is missing or fails, which the real run reports."""
    result = host.run(["apt-get", "--simulate", *arguments])
    return set() if result.rc else set(re.findall(pattern, result.stdout, re.MULTILINE))


def had_settings(host: Host, name: str) -> bool:
    """Return whether the host had the settings of a package before its installation."""
    return host.exists(f"{HAD_SETTINGS}/{name}")


def removable_packages(host: Host, directory: str) -> list[str]:
    """Return the recorded packages, except dependencies that are now needed or marked as manual."""
    reasons = {os.path.basename(path): host.read(path) for path in host.glob(f"{directory}/*")}
    requested = [name for name, reason in reasons.items() if reason == REQUESTED]
    unneeded = simulate_apt(host, [*AUTOREMOVE, *requested], r"^Remv ([^\s:]+)") if requested else set()
    return sorted({*requested, *unneeded.intersection(reasons)})


def hand_over_dependencies(host: Host, directory: str, removed: Collection[str]) -> None:
    """Add the dependencies that stay to the other records, because a package of another role may need them."""
    kept = [os.path.basename(path) for path in host.glob(f"{directory}/*") if os.path.basename(path) not in removed]
    records = {os.path.dirname(path) for pattern in _RECORDS for path in host.glob(f"{STATE_DIR}/{pattern}/*")}
    for record in records:
        for name in kept:
            if not host.exists(f"{record}/{name}"):
                host.write(f"{record}/{name}", DEPENDENCY)


def package_of(host: Host, path: str) -> str:
    """Return the name of the package that owns a file, or ""."""
    if uses_apt(host):
        return host.run(["dpkg-query", "--search", path]).stdout.partition(":")[0]
    result = host.run(["rpm", "--query", "--queryformat=%{NAME}", "--file", path])
    return "" if result.rc else result.stdout
