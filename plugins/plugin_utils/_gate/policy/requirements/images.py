# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`images`: container images come from allowed repositories and are pinned."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from .....module_utils._kube.api.objects import items, mapping, text
from .....module_utils._kube.results.workload import WorkloadReport
from ..field import Field
from .requirement import Violation


class Image(NamedTuple):
    repository: str
    tag: str
    digest: str


class Images(NamedTuple):
    allowed: Sequence[str]
    forbidden: Sequence[str]
    tagged: bool
    digest: bool

    @classmethod
    def parse(cls, field: Field) -> Images:
        keys = field.value if field.mapping(("digest", "forbidden", "from", "tagged"), allow_empty=False) else ()
        allowed, forbidden = (field.get(key).strings() if key in keys else () for key in ("from", "forbidden"))
        tagged, digest = (key in keys and field.get(key).flag() for key in ("tagged", "digest"))
        return cls(allowed, forbidden, tagged, digest)

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        for key in ("initContainers", "containers"):
            path, written = f"{workload.template.spec_path}.{key}", items(workload.template.spec.get(key))
            names = [mapping(container).get("name") for container in written]
            for container in items(workload.pod.spec.get(key)):
                name, image = mapping(container).get("name"), text(mapping(container).get("image"))
                field = f"{path}[{names.index(name)}].image" if name in names else path  # Admission adds the others.
                if not image:
                    continue
                for message, fix in self._check(image):
                    yield Violation(f'container "{name or ""}": {image} {message}', fix, field)

    def _check(self, name: str) -> Iterator[tuple[str, str]]:
        image = parse_image(name)
        if self.allowed and not _first_match(image, name, self.allowed):
            yield f"is from {image.repository}", f"use an image from {' or '.join(self.allowed)}"
        if pattern := _first_match(image, name, self.forbidden):
            yield f"is forbidden by {pattern}", "use another image"
        if self.digest and not image.digest:
            yield "is not pinned by a digest", "add the @sha256:… digest of the tested image"
        elif self.tagged and not image.digest and image.tag in ("", "latest"):
            yield "has the tag latest" if image.tag else "has no tag, which means latest", "use a version tag"


def parse_image(name: str) -> Image:
    """Split an image reference, and expand a short name as runtimes do (distribution/reference normalize.go)."""
    rest, _at, digest = name.partition("@")
    head, slash, last = rest.rpartition("/")
    last, _colon, tag = last.partition(":")
    repository = f"{head}{slash}{last}"
    registry, slash, path = repository.partition("/")
    if not slash or not ("." in registry or ":" in registry or registry == "localhost"):
        registry, path = "docker.io", repository
    if registry in ("docker.io", "index.docker.io"):
        registry = "docker.io"
        path = path if "/" in path else f"library/{path}"
    return Image(f"{registry}/{path}", tag, digest)


def _first_match(image: Image, name: str, patterns: Sequence[str]) -> str:
    full = image.repository + (f":{image.tag}" if image.tag else "") + (f"@{image.digest}" if image.digest else "")
    return next((each for each in patterns for form in (full, image.repository, name) if fnmatchcase(form, each)), "")
