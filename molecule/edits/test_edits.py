"""Makes the edits of edits.yml in turn. The test's own clients try the cluster, not the product's checks."""

import json
import os
import secrets
import subprocess
import time
from itertools import groupby
from pathlib import Path

import pytest
import yaml
from ansible.utils.vars import merge_hash

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
STATE = Path(os.environ["MOLECULE_EPHEMERAL_DIRECTORY"])
ARGUMENTS = json.loads(os.environ["QUORUM_PLAYBOOK_ARGS"])
EDITS = yaml.safe_load((HERE / "edits.yml").read_bytes())
HOSTS = ("master-1", "master-2", "master-3", "node-1", "node-2")
ACCEPTED = STATE / "accepted.json"  # the variables of the edits that are in effect
FILES = "find /etc/{containerd,haproxy,keepalived,kubernetes,quorum.kube} -type f | sort | xargs sha256sum;"
PROCESSES = "pidof containerd etcd haproxy keepalived kubelet"


def on(host, script):
    argv = [
        ROOT / "molecule/lab/lab",
        "exec",
        host,
        "--",
        "env",
        "KUBECONFIG=/etc/kubernetes/admin.conf",
        "bash",
        "-ec",
    ]
    return subprocess.run([*argv, script], input="", capture_output=True, text=True, check=False)


def on_each(scripts):
    """Return the output of each host's script, or None if it fails."""
    results = {host: on(host, script) for host, script in scripts.items()}
    return {host: None if result.returncode else result.stdout for host, result in results.items()}


def kubectl(command):
    result = on("master-1", f"kubectl {command}")
    assert 0 == result.returncode, result.stderr
    return result.stdout.strip()


def create(*objects):
    kubectl(f"apply --filename=- <<'END'\n{json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': objects})}\nEND")


def play(playbook, inventory, *arguments):
    (STATE / "edit.json").write_text(json.dumps(inventory))
    env = {**os.environ, "ANSIBLE_CONFIG": str(ROOT / "examples/private-cloud/ansible.cfg"), "ANSIBLE_NOCOLOR": "1"}
    env.pop("ANSIBLE_FORCE_COLOR", None)
    argv = ["ansible-playbook", *ARGUMENTS, f"--inventory={STATE}/edit.json", f"quorum.kube.{playbook}", *arguments]
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    result = subprocess.run(argv, env=env, input="", text=True, check=False, **output)
    with (STATE / "edits.log").open("a") as log:
        log.write(f"==== {playbook} {' '.join(arguments)}: exit code {result.returncode}\n{result.stdout}")
    return result


@pytest.fixture(scope="module")
def of_lab():
    """The variables of each host. An edit must keep what the lab needs in the same mapping."""
    listing = subprocess.check_output(["ansible-inventory", *ARGUMENTS, "--list"], text=True)
    return json.loads(listing)["_meta"]["hostvars"]


def edited(edit, of_lab):
    variables = json.loads(ACCEPTED.read_text()) if ACCEPTED.exists() else {host: {} for host in HOSTS}
    for target, values in edit.get("variables", {}).items():
        for host in HOSTS if target == "all" else [target]:
            current = {name: variables[host].get(name, of_lab[host].get(name)) for name in values}
            variables[host] |= merge_hash(current, values)
    return variables


@pytest.fixture(scope="module")
def old_token():
    """Start the workloads, and return a token like those of their pods."""
    for path in (HERE / "writer.yml", ROOT / "molecule/lab/guest/web.yml"):
        create(*yaml.safe_load(path.read_bytes())["items"])
    kubectl("rollout status statefulset/writer --namespace=data --timeout=120s")
    kubectl("rollout status deployment/web --namespace=shop --timeout=120s")
    return kubectl("create token default --namespace=shop --duration=4h")


def assert_one_writer():
    """No edit drains node-1, so the first process must still write, and no other."""
    ids = on("node-1", "cat /srv/writer/ids").stdout.split()
    time.sleep(2)

    assert 1 == len(list(groupby(ids)))
    assert len(on("node-1", "cat /srv/writer/ids").stdout.split()) > len(ids)


def assert_working_cluster(token):
    """Each API server accepts an old token, and a new pod on each worker finds and reaches a new Service."""
    for host in HOSTS[:3]:
        login = f"--kubeconfig=/dev/null --certificate-authority=/etc/kubernetes/pki/ca.crt --token={token}"
        assert "shop:default" in kubectl(
            f"{login} --server=https://{host}:6443 --tls-server-name=kubernetes auth whoami"
        )
    name = f"client-{secrets.token_hex(3)}"
    metadata = {"namespace": "shop", "labels": {"client": name}}
    service = {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 8080}]}
    create({"apiVersion": "v1", "kind": "Service", "metadata": {**metadata, "name": name}, "spec": service})
    for node in HOSTS[3:]:
        container = {"name": "client", "image": "quorum.invalid/web:1", "args": ["get", f"http://{name}.shop.svc"]}
        spec = {
            "containers": [container],
            "restartPolicy": "OnFailure",
            "nodeSelector": {"kubernetes.io/hostname": node},
        }
        create({"apiVersion": "v1", "kind": "Pod", "metadata": {**metadata, "name": f"{name}-{node}"}, "spec": spec})
    clients = f"--namespace=shop --selector=client={name}"
    kubectl(f"wait pods {clients} '--for=jsonpath={{.status.phase}}=Succeeded' --timeout=120s")
    kubectl(f"delete pods,services {clients} --wait=false")


@pytest.mark.parametrize("name", EDITS)
def test_an_edit_is_refused_or_rolled_back_or_in_effect(name, of_lab, old_token):
    edit, passed = EDITS[name], STATE / f"passed: {name}"
    if passed.exists():
        pytest.skip("it has passed before RESUME=yes")
    variables = edited(edit, of_lab)
    groups = {group: {"hosts": dict.fromkeys(hosts)} for group, hosts in edit.get("groups", {}).items()}
    inventory = {"all": {"hosts": variables}, **groups}
    assert None not in on_each(edit.get("damage", {})).values()
    assert not any(output is not None for output in on_each(edit.get("in_effect", {})).values())
    if reported := edit.get("reported"):
        for command in (["status"], ["site", "--check", "--diff"]):
            output = play(command[0], inventory, *command[1:]).stdout
            assert [] == [text for text in reported if text not in output], output
    state = dict.fromkeys(HOSTS, FILES + PROCESSES * ("refused" in edit))
    before = on_each(state)

    result = play("site", inventory)

    after = on_each(state)
    on_each(edit.get("cleanup", {}))
    if "in_effect" in edit:
        assert (0, True) == (result.returncode, edit.get("plan", "") in result.stdout), result.stdout
        assert None not in on_each(edit["in_effect"]).values(), result.stdout
        ACCEPTED.write_text(json.dumps(variables))
    else:
        error = edit.get("refused") or edit["rolled_back"]
        assert (2, True) == (result.returncode, error in result.stdout), result.stdout
        assert ("rolled_back" in edit) == ("new settings: rolled back" in result.stdout), result.stdout
        assert before == after, result.stdout
    assert_working_cluster(old_token)
    assert_one_writer()
    passed.touch()


def test_nothing_is_left_to_do(of_lab):
    result = play("site", {"all": {"hosts": edited({}, of_lab)}}, "--extra-vars=kube_status_fail_on=problem")

    assert (0, True) == (result.returncode, result.stdout.rstrip().endswith("\nnothing")), result.stdout
