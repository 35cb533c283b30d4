# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that the API server accepts, but whose containers no kubelet can create."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator

from ...api.findings import FRAGILE, IMPOSSIBLE
from ...api.objects import mapping, mappings, text
from ...kubelet.admission import Rejection
from ...kubelet.containers import hostname_failures, is_image_reference, start_failures
from ...validation.server_warnings.values import missing_plugins
from ..framework.context import CheckContext
from ..framework.objects import Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import used_claims

# What a later step may replace: ${IMAGE}, <image>, IMAGE_NAME. A broken chart leaves {{ tag }}, <nil> or <no value>.
PLACEHOLDER = r"\$|<(?!nil>|no value>)|\A[A-Z_-]+(:|\Z)|/[A-Z_-]+/"
READ_ONLY_SOURCES = ("configMap", "downwardAPI", "projected", "secret")
# Most images link /var/run to /run. The kubelet prepares nested mount points, but does not know about that link.
TOKEN_PARENTS = ("/run", "/run/secrets", "/run/secrets/kubernetes.io")


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        for failure in dict.fromkeys([*start_failures(workload.spec), *_hostname(workload)]):
            message = f"the pod never starts: {failure}"
            yield Diagnostic(workload, IMPOSSIBLE, workload.field(failure.field), message, failure.fix)
        yield from _images(workload)
        yield from _mount_points(context, workload)
        for path, volume in workload.indexed("volumes"):
            for field, warning in missing_plugins(volume, path, context.gates):
                yield from _missing_plugin(workload, field, text(volume.get("name")), warning)
    yield from _claims(context)


def _missing_plugin(workload: Workload, field: str, volume: str, warning: str) -> Diagnostics:
    lists = (each.get(name) for _path, each in workload.containers for name in ("volumeDevices", "volumeMounts"))
    if any(use.get("name") == volume for each in lists for use in mappings(each)):  # The kubelet skips unused volumes.
        message = f"the pod never starts: FailedMount: no plugin for volume {volume}: {warning}"
        fix = "clone it in an init container" if field.endswith(".gitRepo") else "use the CSI driver of this storage"
        yield Diagnostic(workload, IMPOSSIBLE, field, message, fix)


def _images(workload: Workload) -> Diagnostics:
    for path, container in workload.containers:
        image = text(container.get("image")).strip()
        if image and not is_image_reference(image.removeprefix("ko://")):  # `ko apply` builds such an image.
            message = f'the pod never starts: InvalidImageName: couldn\'t parse image name "{image}"'
            certainty, fix = IMPOSSIBLE, "write registry/lowercase-name:tag"
            if re.search(PLACEHOLDER, image):
                certainty, fix = FRAGILE, "replace the placeholder before you apply"
            yield Diagnostic(workload, certainty, f"{path}.image", message, fix)


def _mount_points(context: CheckContext, workload: Workload) -> Diagnostics:
    """The outcome depends on the container runtime and the image (kubernetes/kubernetes#65835)."""
    volumes = mappings(workload.spec.get("volumes"))
    read_only = [each.get("name") for each in volumes if any(map(each.get, READ_ONLY_SOURCES))]
    mounts = (use for path, each in workload.containers for use in indexed(each, "volumeMounts", path))
    for path, mount in mounts:
        target = posixpath.normpath(text(mount.get("mountPath")))
        if target == "/":
            message = "a volume cannot replace the root directory, so the container fails or does not see the files"
        elif target in TOKEN_PARENTS and mount.get("name") in read_only and _mounts_token(context, workload):
            message = f"most images fail to start: the service account token cannot be mounted below read-only {target}"
        else:
            continue
        yield Diagnostic(workload, FRAGILE, f"{path}.mountPath", message, "mount the volume in a subdirectory")


def _mounts_token(context: CheckContext, workload: Workload) -> bool:
    key = workload.namespace, text(workload.spec.get("serviceAccountName")) or "default"
    owners = workload.spec, context.after_apply("ServiceAccount").get(key, {})
    settings = (each.get("automountServiceAccountToken") for each in owners)
    return bool(next((each for each in settings if each is not None), True))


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


def _claims(context: CheckContext) -> Diagnostics:
    """Kubernetes pkg/kubelet/volumemanager/populator createVolumeSpec (1.28 - 1.37)."""
    volumes = context.after_apply("PersistentVolume")
    for workload, reference, volume, claim in used_claims(context):
        spec = mapping(volumes.get(("", claim.volume), {}).get("spec"))
        for source, warning in missing_plugins(spec, f"PersistentVolume {claim.volume}: spec", context.gates):
            yield from _missing_plugin(workload, reference, volume, f"{source}: {warning}")
        is_block = claim.volume_mode == "Block"
        wrong, right = ("volumeMounts", "volumeDevices") if is_block else ("volumeDevices", "volumeMounts")
        uses = (use for path, container in workload.containers for use in indexed(container, wrong, path))
        if field := next((path for path, use in uses if use.get("name") == volume), ""):
            cause = f"volume {volume} has volumeMode {claim.volume_mode}, but is specified in {wrong}"
            yield Diagnostic(workload, IMPOSSIBLE, field, f"the pod never starts: FailedMount: {cause}", f"use {right}")


RULE = Rule("container-never-starts", scope=RELEASE, check=check)
