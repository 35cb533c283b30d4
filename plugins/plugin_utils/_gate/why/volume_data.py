# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data of a volume is missing, or is about to be deleted. A user of one namespace gets these answers, too."""

from __future__ import annotations

import re

from ....module_utils._kube.api.objects import Object, field_at, text
from ....module_utils._kube.api.volumes import claim_names, is_local_path
from .answers import Entry
from .commands import kubectl
from .records import Records, key_of

DATA_LOSS = "data-loss"
# Only the message has the cause. Source: pkg/volume/local NewMounter, pkg/volume/util/hostutil getFileType.
_MISSING_PATH = re.compile(r'NewMounter initialization failed for volume "([^"]+)" : path "(.+)" does not exist')
_RETAIN = '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'


def missing_directory(records: Records, pod: Object) -> tuple[str, str] | None:
    """Return the summary and the fix if the kubelet does not find the directory of a `local` volume of a Pod.

    A later event of a container shows that the kubelet has since mounted all volumes.
    """
    for event in records.events_of(pod):
        if event.container:
            break
        if event.reason == "FailedMount" and (found := _MISSING_PATH.search(event.message)):
            return _without_directory(records, pod, *found.groups())
    return None


def _without_directory(records: Records, pod: Object, volume: str, path: str) -> tuple[str, str]:
    claims = (records.document("PersistentVolumeClaim", key_of(pod)[1], name) for name in claim_names(pod))
    claim = next((each for each in claims if field_at(each, "spec.volumeName") == volume), {})
    owner = f"claim {key_of(claim)[2]}" if claim else f"volume {volume}"
    noun, node = "device" if path.startswith("/dev/") else "directory", text(field_at(pod, "spec.nodeName"))
    fix = f"mount or attach its disk on {node}, or restore its files at that path"
    # A user of one namespace sees only the claim.
    if is_local_path(records.document("PersistentVolume", "", volume) or claim):
        fix = (
            "if the volume was saved, run ansible-playbook quorum.kube.volume_restore; to start without its data,"
            " delete the claim and then the pod, and create the claim again unless a StatefulSet does"
        )
    return f"it cannot start, because the {noun} of its {owner} is missing on {node}: {path}", fix


def with_data_loss(records: Records, claim: Object, entry: Entry) -> Entry:
    """Return the entry of a deleted claim that pods still hold, and begin it with the loss of its data, if that is due.

    The reclaim policy counts when the last pod is gone. Source: pkg/controller/volume/persistentvolume reclaimVolume.
    """
    name = text(field_at(claim, "spec.volumeName"))
    volume = records.document("PersistentVolume", "", name)
    policy = field_at(volume, "spec.persistentVolumeReclaimPolicy")
    if policy in ("Delete", "Recycle"):
        cause = f"because its volume has the reclaim policy {policy}"
    elif name and not volume and not records.snapshot.is_complete("PersistentVolume"):
        cause = "if its volume has the usual reclaim policy Delete"
    else:
        return entry
    return entry._replace(
        topic=DATA_LOSS,
        summary=f"its data will be deleted as soon as no pod uses it, {cause}; {entry.summary}",
        fix="to keep the data, run the command below before the pod is deleted or evicted; if you do not need the"
        f" data, {entry.fix}",
        commands=[kubectl(records, "patch", f"persistentvolume/{name}", "--patch", _RETAIN)],
    )
