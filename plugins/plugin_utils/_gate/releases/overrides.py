# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the settings of Flux or Argo CD to a kustomization.

Both edit the file itself. An overlay would have another result, because kustomize applies its fields in a fixed order:
components, patches, images, transformers, replacements.
Sources: fluxcd/pkg `kustomize/kustomize_generator.go`, and Argo CD 3.1 `util/kustomize/kustomize.go`.
"""

from __future__ import annotations

from typing import Any

from ....module_utils._kube.api.objects import Object, items, mapping, mappings, text


def with_overrides(kustomization: Object, overrides: Object) -> dict[str, Any]:
    """Return the kustomization that the tool builds."""
    result = dict(kustomization)
    for key, value in overrides.items():
        own = kustomization.get(key)
        if key == "patches":
            result[key] = [*items(own), *inline_patches(overrides)]
        elif key in ("components", "labels"):
            result[key] = [*items(own), *items(value)]
        elif key in ("images", "replicas"):
            result[key] = _merged_by_name(own, value)
        elif key == "commonAnnotations":
            result[key] = {**mapping(own), **mapping(value)}
        else:
            result[key] = value
    return result


def inline_patches(settings: Object) -> list[Object]:
    """Return the `patches` of an object of Flux or Argo CD. A `path` could name any file or URL, so it is left out."""
    kept = ("options", "patch", "target")
    return [{key: patch[key] for key in kept if key in patch} for patch in mappings(settings.get("patches"))]


def _merged_by_name(own: object, added: object) -> list[Object]:
    """A tag and a digest both select the version of an image, so either replaces both."""
    entries = list(mappings(own))
    for entry in mappings(added):
        names = [text(existing.get("name")) for existing in entries]
        if text(entry.get("name")) not in names:
            entries.append(entry)
            continue
        index = names.index(text(entry.get("name")))
        replaced = ("digest", "newTag") if entry.get("digest") or entry.get("newTag") else ()
        entries[index] = {**{key: value for key, value in entries[index].items() if key not in replaced}, **entry}
    return entries
