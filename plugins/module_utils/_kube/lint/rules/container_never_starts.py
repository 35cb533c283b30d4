# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that the API server accepts, but whose containers no kubelet can create."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ...api.findings import IMPOSSIBLE
from ...api.objects import text
from ...kubelet.admission import Rejection
from ...kubelet.containers import hostname_failures, is_image_reference, start_failures
from ..framework.context import CheckContext
from ..framework.objects import Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import used_claims

# What a build tool or a template engine replaces: ${IMAGE}, <image>, {{ image }}, IMAGE_NAME.
PLACEHOLDER = r"[$<{%]|\A[A-Z_-]+(:|\Z)|/[A-Z_-]+/"


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        for failure in dict.fromkeys([*start_failures(workload.spec), *_hostname(workload)]):
            message = f"the pod never starts: {failure}"
            yield Diagnostic(workload, IMPOSSIBLE, workload.field(failure.field), message, failure.fix)
        yield from _images(workload)
    yield from _volume_modes(context)


def _images(workload: Workload) -> Diagnostics:
    for path, container in workload.containers:
        image = text(container.get("image")).strip()
        if image and not is_image_reference(image.removeprefix("ko://")):  # `ko apply` builds such an image.
            note = bool(re.search(PLACEHOLDER, image))
            message = f'the pod never starts: InvalidImageName: couldn\'t parse image name "{image}"'
            fix = "replace the placeholder before you apply" if note else "write registry/lowercase-name:tag"
            yield Diagnostic(workload, IMPOSSIBLE, f"{path}.image", message, fix, note)


def _hostname(workload: Workload) -> Iterator[Rejection]:
    if workload.spec.get("setHostnameAsFQDN") is not True or workload.spec.get("hostNetwork"):
        return
    suffix = {"Pod": "", "CronJob": "-xxxxxxxx-xxxxx", "Deployment": "-xxxxxxxxx-xxxxx", "Job": "-0"}
    hostname = text(workload.spec.get("hostname")) or workload.name + suffix.get(workload.kind, "-xxxxx")
    subdomain = text(workload.spec.get("subdomain"))
    if workload.kind == "StatefulSet":
        hostname = f"{workload.name}-{workload.ordinals(max(workload.replicas or 0, 1))[-1]}"
        subdomain = text(workload.owner.spec.get("serviceName"))
    yield from hostname_failures(hostname, subdomain, workload.namespace)


def _volume_modes(context: CheckContext) -> Diagnostics:
    """Kubernetes pkg/kubelet/volumemanager/populator createVolumeSpec (1.28 - 1.37)."""
    for workload, _field, volume, claim in used_claims(context):
        is_block = claim.volume_mode == "Block"
        wrong, right = ("volumeMounts", "volumeDevices") if is_block else ("volumeDevices", "volumeMounts")
        uses = (use for path, container in workload.containers for use in indexed(container, wrong, path))
        if field := next((path for path, use in uses if use.get("name") == volume), ""):
            cause = f"volume {volume} has volumeMode {claim.volume_mode}, but is specified in {wrong}"
            yield Diagnostic(workload, IMPOSSIBLE, field, f"the pod never starts: FailedMount: {cause}", f"use {right}")


RULE = Rule("container-never-starts", scope=RELEASE, check=check)
