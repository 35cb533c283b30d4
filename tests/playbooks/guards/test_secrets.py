# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No secret reaches the output of -vvv, and the controller keeps its secrets from other users and from Git."""

from __future__ import annotations

import base64
import json
import os
import re
import shutil
import subprocess
import zlib
from contextlib import suppress

from ansible_collections.quorum.kube.tests.playbooks.guards.test_guards import write_cluster
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import PASSWORD, SECRET
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run

# The simulated hosts have SECRET in their keys, tokens and kubeconfigs. The CA of etcd is real.
SECRETS = (SECRET, PASSWORD, "PRIVATE KEY")
VARIABLES = {
    "kube_backup_repository": f"rest:https://user:{SECRET}@backup.example.com",
    "kube_backup_repository_env": {"AWS_SECRET_ACCESS_KEY": SECRET},
    "kube_backup_repository_password": f"{SECRET} of the repository",
    "kubeadm_super_admin_kubeconfig": "{{ inventory_dir }}/missing/super-admin.conf",
}
JOINS = {
    "master-2 kubeadm_info": {"next_step": "join", "state": "clean"},
    "master-1 kubeadm_info": {"has_super_admin": True},
    "master-1 control_plane_settings_info": {"state": {"needs_restart": True}},
    ".* control_plane_settings keys": {"encryption_keys": [SECRET]},
}
MODES = {
    ".etcd-ca/example": "700",
    ".etcd-ca/example/ca.key": "600",
    ".kube": "700",
    ".kube/example.conf": "600",
}
SUPER_ADMIN_MODES = {"missing": "700", "missing/super-admin.conf": "600"}


def readings(text):
    """Yield the text, and all that its base64 hides. The kubeconfig of a `slurp` has base64 within base64."""
    yield text
    for word in set(re.findall(r"[A-Za-z0-9+/]{12,}", text.replace("\\n", " "))):
        data = base64.b64decode(word + "A" * (-len(word) % 4))
        with suppress(zlib.error):
            data = zlib.decompress(data)
        yield from readings(data.decode("latin-1"))


def leaks(process):
    """Return the tasks whose output has a secret."""
    tasks = re.split(r"(?m)^TASK ", process.stdout + process.stderr)
    return [task.splitlines()[0] for task in tasks if any(map(has_secret, readings(task)))]


def has_secret(text):
    return any(secret in text for secret in SECRETS)


def play(project, arguments, answers):
    faults = json.dumps({"answers": answers, "each_step_fails": False})
    umask = os.umask(0)  # The server keeps the umask of its start, so this run needs a process of its own.
    try:
        process = run(project, *f"quorum.kube.{arguments} -vvv".split(), FAULTS=faults, ANSIBLE_DIFF_ALWAYS="true")[0]
    finally:
        os.umask(umask)
    assert 0 == process.returncode, errors(process)
    return process


def modes(project, paths):
    return {path: f"{(project / path).stat().st_mode & 0o777:o}" for path in paths}


def seen_by_git(project):
    """Return the files with secrets that `git add` would take."""
    subprocess.run(["git", "init", "--quiet"], cwd=project, check=True)
    argv = ["git", "ls-files", "--others", "--exclude-standard", "*.key", "*.conf", "*Z.vault"]
    return subprocess.run(argv, cwd=project, capture_output=True, text=True, check=True).stdout.split()


def test_the_search_finds_base64_within_base64():
    inner = base64.b64encode(SECRET.encode())

    assert any(map(has_secret, readings(json.dumps({"content": base64.b64encode(b"key: " + inner).decode()}))))


def test_site_backup_and_restore_keep_their_secrets(controller):
    write_cluster(controller, 2, 0, workers=0)
    (controller / "variables.json").write_text(json.dumps(VARIABLES))
    shutil.rmtree(controller / ".etcd-ca")

    site = play(controller, "site -ekube_survey=false -e@variables.json", JOINS)

    assert "Run kubeadm join" in site.stdout
    assert [] == leaks(site)
    assert MODES == modes(controller, MODES)
    assert SUPER_ADMIN_MODES == modes(controller, SUPER_ADMIN_MODES)

    backup = play(controller, "backup", {".* cluster_backup_info": {"snapshot_command": ["save", "--drill"]}})

    (file,) = (str(path.relative_to(controller)) for path in controller.rglob("*Z.vault"))
    assert [] == leaks(backup)
    assert {os.path.dirname(file): "700", file: "600"} == modes(controller, [os.path.dirname(file), file])
    assert [] == seen_by_git(controller)

    for directory in (".etcd-ca", ".kube"):
        shutil.rmtree(controller / directory)
    restore = play(controller, f"restore -ekube_restore_from={file} -ekube_confirm=restore:example", {})

    assert [] == leaks(restore)
    assert MODES == modes(controller, MODES)
    assert [] == seen_by_git(controller)
