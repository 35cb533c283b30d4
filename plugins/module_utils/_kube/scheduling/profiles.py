# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse a KubeSchedulerConfiguration, as far as filters and scores depend on it (pkg/scheduler/apis/config)."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, Optional

from ..._base.errors import InputError, Problem
from ..api.objects import field_at, int_or_default, items, mapping, mappings, text
from ..api.scheduler_record import ANNOTATION, NAMESPACE
from .cluster.snapshot import Snapshot
from .cluster.terms import PREFERRED, REQUIRED, node_terms, preferred_node_terms, spread_constraint
from .filtering import FILTER_PLUGINS
from .framework import CAPACITY_RATIO, LEAST_ALLOCATED, MOST_ALLOCATED, FunctionShape, Profile, ScoringStrategy
from .scoring import SCORE_PLUGINS

Object = Mapping[str, Any]
OPTION = "scheduler_config"
PLUGINS = {
    "filter": frozenset(plugin.name for plugin in FILTER_PLUGINS),
    "score": frozenset(plugin.name for plugin in SCORE_PLUGINS),
    "postFilter": frozenset(["DefaultPreemption", "DynamicResources"]),
}
IN_TREE_PLUGINS = {"PrioritySort", "SchedulingGates", "DefaultBinder"}.union(*PLUGINS.values())
TYPE_NAMES: dict[type, str] = {list: "a list", dict: "a mapping", str: "a string"}
# With a wrong type in these fields, a part of the profile would be silently ignored.
PROFILE_SCHEMA = {
    "schedulerName": str,
    "plugins": {"*": {"enabled": [{"name": str}], "disabled": [{"name": str}]}},
    "pluginConfig": [{"name": str, "args": {"scoringStrategy": {"type": str, "resources": [{"name": str}]}}}],
}


def parse_profiles(config: Object) -> dict[str, Profile]:
    """Return the profiles by scheduler name, or the default profile. Raise one InputError with all problems."""
    problems: list[Problem] = []
    kind = config.get("kind", "KubeSchedulerConfiguration")
    if kind != "KubeSchedulerConfiguration":
        problems.append(Problem(f"{OPTION}.kind", f'"{kind}"', "KubeSchedulerConfiguration"))
    place = f"{OPTION}.profiles"
    problems += _type_problems(config.get("profiles"), place, [PROFILE_SCHEMA])
    entries = list(mappings(config.get("profiles"))) or [{}]
    percentage = int_or_default(config.get("percentageOfNodesToScore"))
    profiles = [_profile(entry, f"{place}[{index}]", percentage, problems) for index, entry in enumerate(entries)]
    names = [profile.scheduler_name for profile in profiles]
    for name in sorted({name for name in names if names.count(name) > 1}):
        problems.append(Problem(place, f'"{name}" twice', "a unique schedulerName"))
    if problems:
        raise InputError(problems)
    return dict(zip(names, profiles))


def recorded_profiles(snapshot: Snapshot) -> Optional[dict[str, Profile]]:
    """Return the profiles that the role kubeadm has installed, or None if the cluster has no valid record."""
    annotations = mapping(field_at(snapshot.by_name("Namespace").get(NAMESPACE, {}), "metadata.annotations"))
    try:
        config = json.loads(text(annotations.get(ANNOTATION)))
        return parse_profiles(config) if isinstance(config, dict) else None
    except (ValueError, RecursionError):
        return None


def _type_problems(value: object, place: str, schema: Any) -> Iterator[Problem]:
    if value is None or schema is None:
        return
    expected = schema if isinstance(schema, type) else type(schema)
    if not isinstance(value, expected):
        yield Problem(place, repr(value), TYPE_NAMES[expected])
        return
    for index, entry in enumerate(items(value)):
        yield from _type_problems(entry, f"{place}[{index}]", schema[0])
    for name, entry in mapping(value).items():
        yield from _type_problems(entry, f"{place}.{name}", schema.get(name, schema.get("*")))


def _profile(entry: Object, place: str, percentage: int, problems: list[Problem]) -> Profile:
    weights: dict[str, int] = {}
    disabled: dict[str, frozenset[str]] = dict.fromkeys(PLUGINS, frozenset())
    for point, defaults in PLUGINS.items():
        for level in ("multiPoint", point):  # the extension point overrides multiPoint
            plugin_set = mapping(mapping(entry.get("plugins")).get(level))
            for name, _weight in _weighted_names(plugin_set.get("disabled")):
                disabled[point] |= defaults if name == "*" else {name}
            for name, weight in _weighted_names(plugin_set.get("enabled")):
                disabled[point] -= {name}
                if weight:
                    weights[name] = weight
                if name not in IN_TREE_PLUGINS:
                    problems.append(Problem(f"{place}.plugins.{level}", f'the plugin "{name}"', "an in-tree plugin"))
    profile = Profile(
        scheduler_name=text(entry.get("schedulerName")) or "default-scheduler",
        disabled_filters=disabled["filter"],
        disabled_scores=disabled["score"],
        disabled_post_filters=disabled["postFilter"],
        weights=weights,
        percentage_of_nodes=int_or_default(entry.get("percentageOfNodesToScore")) or percentage,
    )
    for index, config in enumerate(mappings(entry.get("pluginConfig"))):
        profile = _with_args(profile, config, f"{place}.pluginConfig[{index}].args", problems)
    return profile


def _with_args(profile: Profile, config: Object, place: str, problems: list[Problem]) -> Profile:
    plugin, args = config.get("name"), mapping(config.get("args"))
    if plugin == "InterPodAffinity":
        return profile._replace(
            hard_pod_affinity_weight=int_or_default(args.get("hardPodAffinityWeight"), 1),
            ignore_existing_preferences=args.get("ignorePreferredTermsOfExistingPods") is True,
        )
    if plugin == "NodeAffinity":
        added = mapping(args.get("addedAffinity"))
        return profile._replace(
            added_affinity=node_terms(added.get(REQUIRED)), added_preferences=preferred_node_terms(added.get(PREFERRED))
        )
    if plugin == "NodeResourcesBalancedAllocation":
        resources = _weighted_names(args.get("resources"), default=1)
        return profile._replace(balanced_resources=resources or profile.balanced_resources)
    if plugin == "NodeResourcesFit":
        return _with_fit_args(profile, args, place, problems)
    if plugin == "PodTopologySpread":
        return _with_spread_args(profile, args, place, problems)
    if plugin == "VolumeBinding":
        return profile._replace(storage_shape=_shape(args.get("shape")) or profile.storage_shape)
    return profile


def _with_fit_args(profile: Profile, args: Object, place: str, problems: list[Problem]) -> Profile:
    strategy = mapping(args.get("scoringStrategy"))
    kind = text(strategy.get("type")) or LEAST_ALLOCATED
    if kind not in (LEAST_ALLOCATED, MOST_ALLOCATED, CAPACITY_RATIO):
        expected = f"{LEAST_ALLOCATED}, {MOST_ALLOCATED} or {CAPACITY_RATIO}"
        problems.append(Problem(f"{place}.scoringStrategy.type", f'"{kind}"', expected))
    shape = _shape(mapping(strategy.get("requestedToCapacityRatio")).get("shape"))
    if kind == CAPACITY_RATIO and not shape:
        expected = "at least one point with utilization and score"
        problems.append(Problem(f"{place}.scoringStrategy.requestedToCapacityRatio.shape", "no points", expected))
    resources = _weighted_names(strategy.get("resources"), default=1) or profile.strategy.resources
    return profile._replace(
        ignored_resources=frozenset(map(text, items(args.get("ignoredResources")))),
        ignored_groups=frozenset(map(text, items(args.get("ignoredResourceGroups")))),
        strategy=ScoringStrategy(kind, resources, shape),
    )


def _with_spread_args(profile: Profile, args: Object, place: str, problems: list[Problem]) -> Profile:
    entries = list(mappings(args.get("defaultConstraints")))
    if any(entry.get("labelSelector") for entry in entries):
        expected = "none, as it comes from services and controllers"
        problems.append(Problem(f"{place}.defaultConstraints", "a labelSelector", expected))
    defaulting = text(args.get("defaultingType")) or "System"
    if defaulting not in ("List", "System"):
        problems.append(Problem(f"{place}.defaultingType", f'"{defaulting}"', "List or System"))
    constraints = tuple(spread_constraint(entry, {}, with_policies=True) for entry in entries)
    return profile._replace(default_constraints=constraints if defaulting == "List" else None)


def _shape(points: object) -> FunctionShape:
    """Parse UtilizationShapePoints, and scale their scores from 0-10 to 0-100."""
    return tuple(
        (int_or_default(point.get("utilization")), 10 * int_or_default(point.get("score")))
        for point in mappings(points)
    )


def _weighted_names(value: object, default: int = 0) -> tuple[tuple[str, int], ...]:
    return tuple((text(entry.get("name")), int_or_default(entry.get("weight")) or default) for entry in mappings(value))
