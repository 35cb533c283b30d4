# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line of `kubectl-gate`. The `dest` of a flag is the option of the action `manifest` that it sets."""

from __future__ import annotations

import os
from argparse import ArgumentParser, ArgumentTypeError, Namespace, RawDescriptionHelpFormatter
from collections.abc import Sequence

from ..._values.collection import DOCS_NOTE
from ..reports import FORMATS

VERBS = ("snapshot", "why")
_GLOBAL_FLAGS = ("-A", "--all-namespaces", "-n", "--namespace", "--context", "--kubeconfig")
USAGE = """\
kubectl gate (-f PATH | -k DIR | --chart DIR | --drain NODE | --survive N) [options]
       kubectl gate why [POD | KIND/NAME] [options]
       kubectl gate snapshot [FILE] [options]"""
DESCRIPTION = """\
Predict what Kubernetes does with manifests, charts and GitOps repositories.
Each release is built and checked. The command never changes a cluster.

examples:
  kubectl gate -R -f .
  kubectl gate -k overlays/prod --context prod
  kubectl gate --chart shop --values prod.yaml -n shop --create-namespace
  kubectl gate --drain node-1 --context prod
  helm template . | kubectl gate -f -
  kubectl gate why   # explain a running cluster; see kubectl gate why --help
"""
WHY = """\
Explain a running cluster: name what does not work, such as an Ingress, a Service, a workload or a pod,
and get the first broken link.
Without an argument, audit all namespaces. A simulation has confirmed that each plan gives the pod a node.

examples:
  kubectl gate why
  kubectl gate why web-5d8f7c-x2x4q -n shop
  kubectl gate why ingress/web -n shop
  kubectl gate why deployment/web -n shop
  kubectl gate why node/node-1
"""
EPILOG = (
    f"exit code: 0 accepted, 1 errors found, 2 wrong use or unreadable input, 3 something not checked\n\n{DOCS_NOTE}"
)


def build_parser() -> ArgumentParser:
    """Return the parser of all flags."""
    parser = ArgumentParser(
        "kubectl-gate", USAGE, DESCRIPTION, EPILOG, formatter_class=RawDescriptionHelpFormatter, allow_abbrev=False
    )
    parser.add_argument("--version", action="store_true", help="show the version and exit")

    add = parser.add_argument_group("manifests").add_argument
    add("-f", "--filename", action="extend", nargs="+", metavar="PATH", help="file, directory, glob, or - for stdin")
    add("-R", "--recursive", action="store_true", help="also read the subdirectories of -f")
    add(
        "-k",
        "--kustomize",
        action="append",
        metavar="DIR",
        help="build a kustomization with its bases",
    )
    add("--chart", metavar="DIR", help="render a chart with helm, for the cluster's version and APIs")
    add("--values", action="append", metavar="FILE", help="values of --chart")
    add("--set", dest="set_values", action="append", metavar="KEY=VALUE", help="a value of --chart, as in helm")
    add("--release-name", metavar="NAME", help="the name under which --chart is installed")
    add("--config", metavar="FILE", help="use this file instead of the repository's .kubectl-gate.yaml")
    add("--trust-repository", action="store_true", help="build your own repository without a sandbox, as on macOS")
    add("--exclude", action="append", metavar="GLOB", help="skip the files and releases below matching paths")
    add("--create-namespace", action="store_true", help="the namespace is created first, as by Helm or Argo CD")
    add("-n", "--namespace", metavar="NAME", help="namespace of objects that have none")
    add("--pod-template-paths", action="append", type=_pair, metavar="KIND=PATH", help="pods in a custom resource")

    add = parser.add_argument_group("remote charts, bases and Git sources").add_argument
    add("--fetch", action="store_true", help="download those that the cache lacks, with helm and git")
    add("--chart-cache", metavar="DIR", help="where they are kept (default: ~/.cache/kubectl-gate)")
    add("--allowed-hosts", action="extend", type=_words, metavar="HOST,...", help="download only from these hosts")
    add("--mirrors", action="append", type=_pair, metavar="HOST=URL", help="download from a mirror of this host")

    add = parser.add_argument_group("cluster (without one, scheduling is not checked)").add_argument
    add("--context", metavar="NAME", help="read the cluster of this kubeconfig context")
    add("--kubeconfig", metavar="FILE", help="read the cluster of this kubeconfig")
    add("--live", action="store_const", const=True, help="read the cluster of the current context")
    add("--snapshot", action="append", metavar="PATH", help="read the cluster's objects from files")
    add("--snapshot-complete", action="store_true", help="objects that the snapshot lacks do not exist")
    add("--crds", action="append", metavar="PATH", help="read the CRDs of custom resources from files")
    add("--kubernetes-version", metavar="VERSION", help="such as 1.36 (default: the cluster's, or the newest)")
    add("--feature-gates", action="extend", type=_switches, metavar="NAME=BOOL,...", help="the cluster's feature gates")
    add("--scheduler-config", metavar="FILE", help="the cluster's KubeSchedulerConfiguration")
    networks = ("none", "routed", "routed-without-policy", "vxlan", "vxlan-without-policy")
    add("--pod-network", choices=networks, help="the cluster's kube_network")
    add("--service-subnet", metavar="CIDR[,CIDR]", help="the cluster's kube_service_subnet, for its IP families")

    add = parser.add_argument_group("checks").add_argument
    add("--fail-on-warnings", action="store_true", help="exit with 1 after a warning, too")
    add("--policy", metavar="FILE", help="check your own rules, too")
    add("--policy-test", action="store_true", help="run the test cases of the policy")
    add("--server-side", action="store_true", help="the release is applied with server-side apply")
    add("--force-conflicts", action="store_true", help="with --server-side: it takes fields from other managers")
    add("--dry-run", choices=("none", "server"), help="also ask the live cluster, with kubectl")
    add("--baseline", metavar="FILE", help="report only the findings that this JSON report lacks")
    add("--rollout", action="store_true", help="simulate the next rollout of new workloads")
    add("--survive", type=int, metavar="N", help="simulate the loss of N nodes; without manifests, show the capacity")
    add("--survive-key", metavar="LABEL", help="lose domains of this node label instead, such as zones")
    add("--mode", choices=("each", "sequence"), help="check each pod alone, or place all in turn (default)")

    add = parser.add_argument_group("drains (rehearsed on the cluster as it is)").add_argument
    add(
        "--drain",
        action="extend",
        type=_words,
        metavar="NODE",
        help="rehearse the drain of this node; repeat for more nodes",
    )
    add("--drain-batch", type=int, metavar="N", help="drain N nodes at once (default: 1)")
    add("--drain-remove", action="store_true", help="the nodes do not return after their drain")

    add = parser.add_argument_group("output").add_argument
    add("-o", "--output", choices=FORMATS, metavar="FORMAT", help=", ".join(FORMATS))
    add("-v", "--verbose", action="store_true", help="show all findings and tables instead of one screen")
    add("--report", action="append", type=_report, metavar="[FORMAT=]FILE", help="also write a report to a file")
    add("--scores", action="store_true", help="add the scores of the nodes to the JSON report")
    add("--node-memory", metavar="QUANTITY", help="add oom_score_adj on such a node to the JSON report")
    return parser


def _words(text: str) -> list[str]:
    return text.split(",")


def _pair(text: str) -> tuple[str, str]:
    name, separator, value = text.partition("=")
    if not separator:
        raise ArgumentTypeError(f"{text!r} (expected NAME=VALUE)")
    return name, value


def _switches(text: str) -> list[tuple[str, bool | str]]:
    """Parse `A=true,B=false`. Other values stay text, for the gate to report."""
    return [(name, {"true": True, "false": False}.get(value, value)) for name, value in map(_pair, text.split(","))]


def _report(text: str) -> dict[str, str] | str:
    name, separator, path = text.partition("=")
    return {"format": name, "path": path} if separator and os.sep not in name else text


def verb_first(argv: Sequence[str]) -> list[str]:
    """Return the arguments with the verb in front. As in kubectl, the namespace and the cluster may precede it."""
    index = 0
    while index < len(argv) and argv[index].startswith(_GLOBAL_FLAGS):
        index += 2 if argv[index] in _GLOBAL_FLAGS and argv[index] not in ("-A", "--all-namespaces") else 1
    if index < len(argv) and argv[index] in VERBS:
        return [argv[index], *argv[:index], *argv[index + 1 :]]
    return list(argv)


def parse_verb(verb: str, argv: Sequence[str]) -> Namespace:
    """Return the flags of one of the `VERBS`. Raise SystemExit for --help and for invalid flags."""
    if verb == "snapshot":
        return snapshot_parser().parse_args(argv)
    parser = why_parser()
    flags = parser.parse_intermixed_args(argv)
    if flags.target[2:] or (flags.target[1:] and "/" in flags.target[0]):
        parser.error("too many arguments (expected POD or KIND/NAME)")
    if flags.snapshot and (flags.context or flags.kubeconfig):
        parser.error("--snapshot together with --context or --kubeconfig (expected a snapshot or a live cluster)")
    return flags


def why_parser() -> ArgumentParser:
    """Return the parser of the verb `why`."""
    usage, epilog = (
        "kubectl gate why [POD | KIND/NAME] [options]",
        "exit code: 0 nothing is wrong, 1 something is, 2 wrong use or no access",
    )
    parser = ArgumentParser(
        "kubectl-gate why", usage, WHY, epilog, formatter_class=RawDescriptionHelpFormatter, allow_abbrev=False
    )
    parser.add_argument("target", nargs="*", metavar="POD | KIND/NAME", help="the object to explain")
    scope = parser.add_mutually_exclusive_group().add_argument
    scope("-n", "--namespace", metavar="NAME", help="namespace of the object, or the only one to audit")
    scope("-A", "--all-namespaces", action="store_true", help="look for the object in all namespaces")
    add = _add_access(parser).add_argument
    add("--snapshot", action="append", metavar="PATH", help="read the cluster from files instead")
    add("--scheduler-config", metavar="FILE", help="the cluster's KubeSchedulerConfiguration")
    add("-o", "--output", choices=("json", "text"), metavar="FORMAT", help="json, text")
    add("-v", "--verbose", action="store_true", help="show the whole audit, or also scores and eviction ranks")
    add("--no-handshakes", action="store_true", help="do not connect to an Ingress's address to check its certificates")
    add("--no-logs", action="store_true", help="do not quote the last lines of a failed container's log")
    return parser


def snapshot_parser() -> ArgumentParser:
    """Return the parser of the verb `snapshot`."""
    description = "Save the objects, events and memory usage of a cluster, without secrets, for --snapshot."
    parser = ArgumentParser(
        "kubectl-gate snapshot", "kubectl gate snapshot [FILE] [options]", description, allow_abbrev=False
    )
    parser.add_argument("file", nargs="?", default="-", metavar="FILE", help="default: standard output")
    parser.add_argument(
        "--with-messages",
        action="store_true",
        help="keep the messages of conditions, containers and events, which why quotes; they can contain secrets",
    )
    return _add_access(parser)


def _add_access(parser: ArgumentParser) -> ArgumentParser:
    parser.add_argument("--context", metavar="NAME", help="the kubeconfig context (default: the current one)")
    parser.add_argument("--kubeconfig", metavar="FILE", help="the kubeconfig")
    return parser
