# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `addons`."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ...module_utils._base.change_classes import Difference
from ...module_utils._base.errors import InputError
from ...module_utils._base.log_text import escaped, one_line
from ...module_utils._kube.api.findings import WARNING
from ...plugin_utils._cluster.inventory.findings import abbreviate
from ...plugin_utils._cluster.inventory.variables.addons import Addon, parse_addons
from ...plugin_utils._run.output import escapes_message, show, warn
from ...plugin_utils._run.survey.plan import difference_lines
from ...plugin_utils._run.task_access import TaskCluster, task_cluster
from ...plugin_utils._values.plain import plain

# Ansible loads this file even for a task that it skips. So the methods import the gate and the Kubernetes client.
if TYPE_CHECKING:
    from ...plugin_utils._cluster.addons.install import Outcome
    from ...plugin_utils._cluster.addons.named import Site

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "addons": {"type": "raw", "required": True},
    "kubeconfig": {"type": "path", "required": True},
    "kubernetes_version": {"type": "str", "required": True},
    "scheduler_config": {"type": "dict", "default": {}},
    "pod_subnet": {"type": "str", "default": "10.244.0.0/16"},
    "data_dirs": {"type": "dict", "default": {}},
    "only_pod_node": {"type": "str", "default": ""},
    "bundle_dir": {"type": "str", "default": ""},
    "timeout": {"type": "int", "default": 300},
}


class ActionModule(ActionBase):
    """Runs on the controller, whatever the task's host is."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        from ...plugin_utils._cluster.addons.checks import AddonError
        from ...plugin_utils._gate.apply.diffs import ansible_diff

        result: dict[str, Any] = super().run(tmp, task_vars)
        options = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])
        outcomes: dict[str, Outcome] = {}
        try:
            addons = parse_addons(options["addons"])
            site = self._site(addons, options, task_vars or {})
            with task_cluster(self, task_vars or {}, options) as route:
                for addon, outcome in self._outcomes(addons, site, options, route):
                    outcomes[addon.name] = outcome
                    self._show(addon, outcome)
                    if outcome.verb and addon.is_named and not site.bundle_dir:
                        images = addon.named_images(site.kubernetes_version)
                        for warning in filter(None, map(site.downloads.image_warning, images)):
                            warn(warning)
        except (AddonError, InputError) as error:
            result.update(failed=True, msg="\n".join(map(one_line, str(error).splitlines())))
        changed = {name: outcome.verb for name, outcome in outcomes.items() if outcome.verb}
        if self._task.diff:
            result["diff"] = [ansible_diff(each) for outcome in outcomes.values() for each in outcome.changes]
        return dict(escaped({**result, "changed": bool(changed), "addons": changed}))

    def _site(self, addons: Sequence[Addon], options: dict[str, Any], variables: dict[str, Any]) -> Site:
        from ...plugin_utils._cluster.addons.named import Site
        from ...plugin_utils._run.host_action import read_downloads

        names = [addon.name for addon in addons if addon.is_present]
        downloads = read_downloads(self, variables, on_controller=True)
        site = Site(names, options["pod_subnet"], options["data_dirs"], options["bundle_dir"], downloads)
        acme_values = next((addon.values for addon in addons if addon.has_acme), {})
        site = site._replace(kubernetes_version=options["kubernetes_version"])
        return site._replace(only_pod_node=options["only_pod_node"], acme_values=acme_values)

    def _outcomes(
        self, addons: Sequence[Addon], site: Site, options: dict[str, Any], route: TaskCluster
    ) -> Iterator[tuple[Addon, Outcome]]:
        """First remove, last add-on first, so that a replacement finds its ports and names free."""
        from ...module_utils._kube_api.kube_api import list_objects
        from ...plugin_utils._cluster.addons.checks import AddonError
        from ...plugin_utils._cluster.addons.cluster import Cluster
        from ...plugin_utils._cluster.addons.install import Installer, preview
        from ...plugin_utils._cluster.addons.named import resolve

        kubeconfig, check_mode = route.access.client_options["kubeconfig"], bool(self._task.check_mode)
        present = sorted((each for each in addons if each.is_present), key=lambda each: not each.network)
        if not os.path.exists(kubeconfig):
            if not check_mode:
                fix = "quorum.kube.site --tags kubeadm_kubeconfig downloads it"
                raise AddonError(f"{kubeconfig} does not exist (expected an administrator's kubeconfig; {fix})")
            yield from preview(present, options["kubernetes_version"], site)
            return
        cluster = Cluster(route.client, kubeconfig, options["timeout"], route.proxy)
        installer = Installer(cluster, check_mode, options["scheduler_config"], self._announce)
        site = site._replace(live=partial(list_objects, cluster.client))
        for warning in installer.warnings:
            warn(one_line(warning))
        for addon in (*(each for each in reversed(addons) if not each.is_present), *present):
            try:
                if addon.is_present:
                    yield addon, installer.install(resolve(addon, site))
                else:
                    yield addon, installer.remove(addon.name)
            except (AddonError, InputError) as error:
                raise AddonError(f"the add-on {addon.name}: {error}") from None

    def _announce(self, name: str, difference: Difference) -> None:
        show("\n".join(difference_lines({f"add-on {name}": [difference]})), color=constants.COLOR_CHANGED)

    def _show(self, addon: Addon, outcome: Outcome) -> None:
        from ...plugin_utils._cluster.addons.checks import describe_finding

        if not outcome.verb:
            return
        parts = [f"add-on {addon.name}: {'would be ' if self._task.check_mode else ''}{outcome.verb}"]
        if outcome.changes:
            parts.append(abbreviate([each.subject.title for each in outcome.changes]))
        if outcome.kept:
            parts.append(f"kept: {abbreviate([each.title for each in outcome.kept])}")
        warnings = [f"  warning: {describe_finding(each)}" for each in outcome.findings if each.severity == WARNING]
        if warnings and not self._display.verbosity:
            parts.append(f"-v shows the gate's warnings ({len(warnings)})")
        parts += outcome.held_up
        lines = ["; ".join(parts), *(warnings if self._display.verbosity else ())]
        show("\n".join(map(one_line, lines)), color=constants.COLOR_CHANGED)
