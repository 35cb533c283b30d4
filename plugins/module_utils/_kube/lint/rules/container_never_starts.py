# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that the API server accepts, but whose containers no kubelet can create."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping

from ...api.findings import BLOCKED, FRAGILE, IMPOSSIBLE
from ...api.objects import items, mapping, mappings, text
from ...kubelet.admission import Rejection
from ...kubelet.containers import hostname_failures, is_image_reference, start_failures
from ...validation.server_warnings.values import missing_plugins
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload, indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import used_claims

# What a later step may replace: ${IMAGE}, <image>, IMAGE_NAME. A broken chart leaves {{ tag }}, <nil> or <no value>.
PLACEHOLDER = r"\$|<(?!nil>|no value>)|\A[A-Z_-]+(:|\Z)|/[A-Z_-]+/"
READ_ONLY_SOURCES = ("configMap", "downwardAPI", "projected", "secret")
# Most images link /var/run to /run. The kubelet prepares nested mount points, but does not know about that link.
TOKEN_PARENTS = ("/run", "/run/secrets", "/run/secrets/kubernetes.io")


def check(context: CheckContext) -> Diagnostics:
    drivers = {key[1]: value for key, value in context.after_apply("CSIDriver", "storage.k8s.io").items()}
    for workload in context.workloads:
        for failure in dict.fromkeys([*start_failures(workload.spec), *_hostname(workload)]):
            message = f"the pod never starts: {failure}"
            yield Diagnostic(workload, IMPOSSIBLE, workload.field(failure.field), message, failure.fix)
        yield from _images(workload)
        yield from _mount_points(context, workload)
        for path, volume in workload.indexed("volumes"):
            for field, warning in missing_plugins(volume, path, context.gates):
                yield from _missing_plugin(workload, field, text(volume.get("name")), warning)
            driver = text(mapping(volume.get("csi")).get("driver"))
            if driver and _is_used(workload, text(volume.get("name"))):
                yield from _inline_driver(context, workload, f"{path}.csi.driver", driver, drivers)
    yield from _claims(context, drivers)


def _is_used(workload: Workload, volume: str) -> bool:
    """The kubelet skips unused volumes."""
    lists = (each.get(name) for _path, each in workload.containers for name in ("volumeDevices", "volumeMounts"))
    return any(use.get("name") == volume for each in lists for use in mappings(each))


def _inline_driver(
    context: CheckContext, workload: Workload, field: str, driver: str, drivers: Mapping[str, Object]
) -> Diagnostics:
    if driver in drivers:
        yield from _lifecycle_mode(workload, field, drivers[driver], "Ephemeral")
    elif context.is_complete("CSIDriver"):
        message = f'the pod never starts: FailedMount: volume mode "Ephemeral" not supported by driver {driver}'
        fix, note = "install the driver, or correct its name", not context.knows_all("CSIDriver")
        yield Diagnostic(workload, BLOCKED, field, f"{message} (no CSIDriver object)", fix, note)


def _lifecycle_mode(workload: Workload, field: str, driver: Object, mode: str) -> Diagnostics:
    """Kubernetes pkg/volume/csi/csi_mounter.go supportsVolumeLifecycleMode (1.28 - 1.38)."""
    modes = [text(each) for each in items(mapping(driver.get("spec")).get("volumeLifecycleModes"))] or ["Persistent"]
    if mode not in modes:
        cause = f'volume mode "{mode}" not supported by driver {name_of(driver)} (only supports {", ".join(modes)})'
        fix = "use a claim or an ephemeral.volumeClaimTemplate" if mode == "Ephemeral" else "use an inline csi volume"
        yield Diagnostic(workload, IMPOSSIBLE, field, f"the pod never starts: FailedMount: {cause}", fix)


def _missing_plugin(workload: Workload, field: str, volume: str, warning: str) -> Diagnostics:
    if _is_used(workload, volume):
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


def _claims(context: CheckContext, drivers: Mapping[str, Object]) -> Diagnostics:
    """Kubernetes pkg/kubelet/volumemanager/populator createVolumeSpec (1.28 - 1.38)."""
    volumes = context.after_apply("PersistentVolume")
    for workload, reference, volume, claim in used_claims(context):
        spec = mapping(volumes.get(("", claim.volume), {}).get("spec"))
        for source, warning in missing_plugins(spec, f"PersistentVolume {claim.volume}: spec", context.gates):
            yield from _missing_plugin(workload, reference, volume, f"{source}: {warning}")
        is_block = claim.volume_mode == "Block"
        driver = drivers.get(text(mapping(spec.get("csi")).get("driver")))
        if driver and not is_block and _is_used(workload, volume):
            yield from _lifecycle_mode(workload, reference, driver, "Persistent")
        wrong, right = ("volumeMounts", "volumeDevices") if is_block else ("volumeDevices", "volumeMounts")
        uses = (use for path, container in workload.containers for use in indexed(container, wrong, path))
        if field := next((path for path, use in uses if use.get("name") == volume), ""):
            cause = f"volume {volume} has volumeMode {claim.volume_mode}, but is specified in {wrong}"
            yield Diagnostic(workload, IMPOSSIBLE, field, f"the pod never starts: FailedMount: {cause}", f"use {right}")


RULE = Rule("container-never-starts", scope=RELEASE, check=check)
