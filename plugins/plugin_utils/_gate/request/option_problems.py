# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the options that contradict each other, or that name something unusable."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from os.path import exists, expanduser, isdir, isfile, realpath
from pathlib import Path

from ....module_utils._base.errors import Problem
from ....module_utils._input.manifests import files_at
from ....module_utils._kube.results.gate import GATED
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ....module_utils._kube.validation.service_network import families_of_cluster
from ..._values.type_names import type_name
from ..releases.files import CHART_FILE, Selection, git_root, is_below
from .options import GateOptions


def fetch_problems(options: GateOptions, selection: Selection) -> Iterator[Problem]:
    """Yield the problems of the options for the downloads and the cache."""
    if not (options.fetch or options.allowed_hosts or options.mirrors or options.chart_cache):
        return
    from ..releases.remote.cache import cache_directory
    from ..releases.remote.hosts import Hosts

    yield from Hosts(options.allowed_hosts, options.mirrors).problems()
    if options.state != GATED:
        is_set = {name: getattr(options, name) for name in ("allowed_hosts", "chart_cache", "fetch", "mirrors")}
        expected = "gated; to apply a kustomization, kustomize itself downloads its bases"
        yield from (Problem(name, f"state is {options.state}", expected) for name in is_set if is_set[name])
    directory = cache_directory(options.chart_cache)
    given = [realpath(path) for path in (*selection.directories, *selection.named, options.chart) if path]
    if options.fetch and any(is_below(directory, git_root(path) or path) for path in given):
        expected = "a directory outside, because a pull request could add a forged chart or a link to it"
        yield Problem("chart_cache", f"{directory} is in the checkout", expected)
    if options.chart_cache and not options.fetch and not isdir(directory):
        yield Problem("chart_cache", f"{options.chart_cache} is not a directory", "one with charts, or a download")


def chart_problems(options: GateOptions) -> Iterator[Problem]:
    """Yield the problems of the options for a named chart."""
    for name in ("release_name", "set_values", "values"):
        if getattr(options, name) and not options.chart:
            yield Problem(name, "requires a chart", "chart")
    if options.chart and options.state != GATED:
        yield Problem("chart", f"state is {options.state}", "gated, because only Helm can install a chart")
    if options.chart and not any(map(isfile, (expanduser(options.chart), expanduser(f"{options.chart}/{CHART_FILE}")))):
        yield Problem("chart", f"{options.chart} is not a chart", f"a directory with {CHART_FILE}, or an archive")
    follows_mapping = False
    for index, entry in enumerate(options.values):
        if isinstance(entry, Mapping):
            follows_mapping = True
        elif not isinstance(entry, str):
            yield Problem(f"values[{index}]", type_name(entry), "a values file or a mapping")
        elif not exists(expanduser(entry)):
            yield Problem("values", f"{entry} does not exist", "a values file")
        elif follows_mapping:
            yield Problem(f"values[{index}]", "a file after a mapping", "the files first, because the mappings win")


def unrendered_problems(options: GateOptions, selection: Selection) -> Iterator[Problem]:
    """Yield one problem if `src` names Jinja templates, or a directory that has nothing else."""
    templates: list[str] = []
    for path in map(expanduser, options.manifests.src):
        if not isdir(path):
            templates += (file for file in files_at(path) if file.endswith(".j2"))
        elif not any(files_at(path)):
            templates += sorted(map(str, Path(path).rglob("*.j2")))
    if templates := [file for file in templates if not selection.is_excluded(file)]:
        found = f"and {len(templates) - 1} more are Jinja templates" if templates[1:] else "is a Jinja template"
        expected = "manifests; to check templates, use the option template of quorum.kube.manifest in a play"
        yield Problem("src", f"{templates[0]} {found}", expected)


def method_problems(options: GateOptions) -> Iterator[Problem]:
    """Yield the problem of a check for kubectl in a task that changes the cluster itself."""
    if options.server_side and options.state != GATED:
        expected = "gated, because it means a check for kubectl apply --server-side; present always applies server-side"
        yield Problem("server_side", f"state is {options.state}", expected)


def subnet_problems(options: GateOptions) -> Iterator[Problem]:
    """Yield the problem of a malformed `service_subnet`."""
    if options.service_subnet and not options.service_families:
        yield Problem("service_subnet", options.service_subnet, "a CIDR, or one of each IP family with a comma")


def subnet_warnings(options: GateOptions, snapshots: Iterable[Snapshot]) -> Iterator[str]:
    """Yield a warning if a cluster has other IP families than `service_subnet`, which then has no effect."""
    for families in dict.fromkeys(families_of_cluster(snapshot.of("ServiceCIDR")) for snapshot in snapshots):
        if families and options.service_families and families != options.service_families:
            found = " and ".join(sorted(families))
            yield f"the Service subnet {options.service_subnet} is ignored, because the cluster has {found}"


def drain_problems(options: GateOptions) -> Iterator[Problem]:
    """Yield the problems of the options for drains."""
    if options.drain_batch < 1:
        yield Problem("drain_batch", str(options.drain_batch), "a positive integer")
    if options.drain and options.state != GATED:
        yield Problem("drain", f"state is {options.state}", "gated, because the gate only rehearses drains")
    if not options.drain and (options.drain_batch > 1 or options.drain_remove):
        yield Problem("drain_remove" if options.drain_remove else "drain_batch", "requires nodes to drain", "drain")
