# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse a KubeSchedulerConfiguration, as far as filters and scores depend on it (pkg/scheduler/apis/config)."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, Optional

from ..._base.errors import InputError
from ..api.objects import field_at, int_or_default, items, mapping, mappings, text
from ..api.scheduler_record import ANNOTATION, NAMESPACE
from ..api.versions import OLDEST_MINOR, FeatureGates, Version
from .cluster.snapshot import Snapshot
from .cluster.terms import PREFERRED, REQUIRED, node_terms, preferred_node_terms, spread_constraint
from .filtering import FILTER_PLUGINS
from .framework import LEAST_ALLOCATED, FunctionShape, Profile, ScoringStrategy
from .scoring import SCORE_PLUGINS

Object = Mapping[str, Any]
PLUGINS = {
    "filter": frozenset(plugin.name for plugin in FILTER_PLUGINS),
    "score": frozenset(plugin.name for plugin in SCORE_PLUGINS),
    "postFilter": frozenset(["DefaultPreemption", "DynamicResources"]),
}


def parse_profiles(config: Object) -> dict[str, Profile]:
    """Return the profiles by scheduler name, or the default profile.

    Raise one InputError with the problems that the oldest and the newest version both have. The version of a cluster
    is known only later; `check_configuration` finds the others.
    """
    from .configuration.validation import configuration_problems  # Most clusters have no configuration.

    oldest = configuration_problems(config, FeatureGates(Version(OLDEST_MINOR)))
    places = {problem.place for problem in oldest}
    if problems := [problem for problem in configuration_problems(config, FeatureGates()) if problem.place in places]:
        raise InputError(problems)
    percentage = int_or_default(config.get("percentageOfNodesToScore"))
    profiles = [_profile(entry, percentage) for entry in list(mappings(config.get("profiles"))) or [{}]]
    managed = (
        each for extender in mappings(config.get("extenders")) for each in mappings(extender.get("managedResources"))
    )
    names = frozenset(text(resource.get("name")) for resource in managed if resource.get("ignoredByScheduler") is True)
    return {profile.scheduler_name: profile._replace(extender_resources=names) for profile in profiles}


def check_configuration(config: Object, gates: FeatureGates) -> None:
    """Raise one InputError with all that makes this version of kube-scheduler exit."""
    from .configuration.validation import configuration_problems

    if problems := configuration_problems(config, gates):
        raise InputError(problems)


def recorded_profiles(snapshot: Snapshot) -> Optional[dict[str, Profile]]:
    """Return the profiles that the role kubeadm has installed, or None if the cluster has no valid record."""
    annotations = mapping(field_at(snapshot.by_name("Namespace").get(NAMESPACE, {}), "metadata.annotations"))
    try:
        config = json.loads(text(annotations.get(ANNOTATION)))
        return parse_profiles(config) if isinstance(config, dict) else None
    except (ValueError, RecursionError):
        return None


def _profile(entry: Object, percentage: int) -> Profile:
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
    profile = Profile(
        scheduler_name=text(entry.get("schedulerName")) or "default-scheduler",
        disabled_filters=disabled["filter"],
        disabled_scores=disabled["score"],
        disabled_post_filters=disabled["postFilter"],
        weights=weights,
        percentage_of_nodes=int_or_default(entry.get("percentageOfNodesToScore")) or percentage,
    )
    for config in mappings(entry.get("pluginConfig")):
        profile = _with_args(profile, config)
    return profile


def _with_args(profile: Profile, config: Object) -> Profile:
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
        return _with_fit_args(profile, args)
    if plugin == "PodTopologySpread":
        return _with_spread_args(profile, args)
    if plugin == "VolumeBinding":
        return profile._replace(storage_shape=_shape(args.get("shape")) or profile.storage_shape)
    return profile


def _with_fit_args(profile: Profile, args: Object) -> Profile:
    strategy = mapping(args.get("scoringStrategy"))
    kind = text(strategy.get("type")) or LEAST_ALLOCATED
    shape = _shape(mapping(strategy.get("requestedToCapacityRatio")).get("shape"))
    resources = _weighted_names(strategy.get("resources"), default=1) or profile.strategy.resources
    return profile._replace(
        ignored_resources=frozenset(map(text, items(args.get("ignoredResources")))),
        ignored_groups=frozenset(map(text, items(args.get("ignoredResourceGroups")))),
        strategy=ScoringStrategy(kind, resources, shape),
    )


def _with_spread_args(profile: Profile, args: Object) -> Profile:
    entries = list(mappings(args.get("defaultConstraints")))
    defaulting = text(args.get("defaultingType")) or "System"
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
