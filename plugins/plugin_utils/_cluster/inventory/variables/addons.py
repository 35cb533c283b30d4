# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entries of `kube_addons`. No message shows `values` or `definition`, which can contain secrets."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .....module_utils._base.errors import InputError, Problem
from .....module_utils._kube.api.names import dns1123_label_errors
from .....module_utils._kube.api.urls import without_credentials
from .named_addons import BUSYBOX, NAMED_ADDONS, TRAEFIK, TRAEFIK_IMAGE, ignored_traefik_values, release_for
from .parsers import InvalidValueError, boolean, one_of

MAX_NAME_LENGTH = 53  # as for a release of Helm
_SOURCES = ("src", "definition", "chart")
_PLAIN_HTTP = re.compile(r"http://(?!([^/?#]*@)?(localhost|127\.0\.0\.1|\[::1\])(:\d+)?(/|$))", re.IGNORECASE)


class Addon(NamedTuple):
    """One add-on. Relative paths start at the working directory."""

    name: str
    namespace: str = ""
    src: Sequence[str] = ()
    definition: Sequence[Mapping[str, Any]] = ()
    chart: str = ""
    repo: str = ""
    version: str = ""
    values: Mapping[str, Any] = {}
    pod_security: str = ""
    network: bool = False
    state: str = "present"
    checksum: str = ""
    is_named: bool = False  # whether it is one of `NAMED_ADDONS`, and has no source of its own

    @property
    def is_present(self) -> bool:
        return self.state == "present"

    @property
    def target_namespace(self) -> str:
        """The namespace of the objects that name none."""
        return self.namespace or "default"

    @property
    def has_acme(self) -> bool:
        """Whether this is the named add-on traefik with `acme_email`, which runs on one node."""
        return self.is_named and "acme_email" in self.values

    def named_images(self, kubernetes_version: str = "") -> Sequence[str]:
        """Return the images of a named add-on, in the version that the cluster and its values choose."""
        images = release_for(self.name, kubernetes_version).images
        if self.name == TRAEFIK and "version" in self.values:
            images = [f"{TRAEFIK_IMAGE}:v{self.values['version']}"]
        return [*images, BUSYBOX] if self.has_acme else images

    @property
    def has_remote_chart(self) -> bool:
        return bool(self.repo) or "://" in self.chart


def parse_addons(value: Any) -> list[Addon]:
    """Return the add-ons, or raise one `InputError` with the problems of all."""
    if not isinstance(value, list):
        raise InputError([Problem("kube_addons", _type_of(value), "a list of add-ons")])
    addons: list[Addon] = []
    problems: list[Problem] = []
    for index, entry in enumerate(value):
        errors: list[tuple[str, str]] = []
        addon = _parse_entry(entry, errors)
        errors += _conflicts(addon, addons)
        addons.append(addon)
        place = addon.name or f"entry {index + 1}"
        problems += (Problem("kube_addons", f"{place}: {found}", expected) for found, expected in errors)
    if problems:
        raise InputError(problems)
    return addons


def local_path(path: str) -> str:
    """Return the absolute path of `src` or `chart`."""
    return os.path.abspath(os.path.expanduser(path))


def _parse_entry(entry: Any, errors: list[tuple[str, str]]) -> Addon:
    if isinstance(entry, str) and entry:
        entry = {"name": entry}
    if not isinstance(entry, Mapping):
        errors.append((_type_of(entry), "a name, or a mapping with a name"))
        return Addon("")
    fields: dict[str, Any] = {"name": ""}
    for key, value in entry.items():
        try:
            if key in _PARSERS:
                fields[key] = _PARSERS[key](value)
            else:
                errors.append((f"unknown key {key!r}", f"some of {', '.join(_PARSERS)}"))
        except InvalidValueError as error:
            errors.append((f"{key} is {error.args[0]}", error.args[1]))
    addon = Addon(**fields)
    if addon.name in NAMED_ADDONS and not any(key in entry for key in _SOURCES):
        return _parse_named(addon, entry, errors) if addon.is_present else addon
    errors += _missing_keys(addon, entry)
    errors += _unsafe_urls(addon)
    return addon


def _parse_named(addon: Addon, entry: Mapping[str, Any], errors: list[tuple[str, str]]) -> Addon:
    named, values = NAMED_ADDONS[addon.name], {}
    others = (key for key in entry if key in _PARSERS and key not in ("name", "values", "state"))
    errors += (
        (f"{key} without a source", "only name, values and state; or src, definition or chart") for key in others
    )
    for key, value in addon.values.items():
        if key not in named.values:
            errors.append((f"unknown value {key!r}", " or ".join(named.values) or "no values"))
            continue
        try:
            values[key] = named.values[key](value)
        except InvalidValueError as error:
            errors.append((f"{key} is {error.args[0]}", error.args[1]))
    for key in named.required_values:
        if key not in addon.values:
            errors.append((f"no {key}", f"{{name: {addon.name}, values: {{{key}: [...]}}}}, as in docs/addons.md"))
    if addon.name == TRAEFIK:
        errors += ignored_traefik_values(addon.values.keys(), values.get("args", ()))
    return Addon(
        addon.name,
        named.namespace,
        values=values,
        pod_security=named.pod_security,
        network=named.network,
        is_named=True,
    )


def _missing_keys(addon: Addon, entry: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    if "name" not in entry:
        yield "no name", "a name such as metallb"
    sources = [key for key in _SOURCES if key in entry]
    if addon.is_present and not sources:
        yield "an unknown name without a source", f"one of {', '.join(NAMED_ADDONS)}; or src, definition or chart"
    if "chart" in sources and len(sources) > 1:
        yield " and ".join(sources), "a chart in an add-on of its own"
    for key, needed in (("repo", "chart"), ("version", "chart"), ("values", "chart"), ("pod_security", "namespace")):
        if key in entry and needed not in entry and (sources or key != "values"):
            yield f"{key} without {needed}", "both"
    is_pinned_by_url = addon.chart.endswith(".tgz") or "@sha256:" in addon.chart
    if addon.has_remote_chart and "version" not in entry and not is_pinned_by_url:
        yield "a remote chart without version", "a version, so that each run installs the same chart"
    if addon.chart and addon.version and not (addon.has_remote_chart or "repo" in entry):
        yield "version of a local chart", "repo, a chart with oci://, or no version"
    if addon.checksum and addon.is_present and not ("src" in entry or addon.has_remote_chart):
        yield "checksum without src or a remote chart", "one of them, or no checksum"


def _unsafe_urls(addon: Addon) -> Iterator[tuple[str, str]]:
    if any(re.match(r"oci://[^/]*@", url) for url in (addon.chart, addon.repo)):
        yield "a login in an oci:// URL", "none; run helm registry login on the controller"
    if addon.is_present and _PLAIN_HTTP.match(url := addon.repo or addon.chart):
        if "@" in url.split("/")[2]:
            yield "a chart with http:// and a login", "https, so that the password is encrypted"
        elif not addon.checksum:
            yield "a chart with http://", "https, or checksum, because the network can replace the chart"


def _conflicts(addon: Addon, earlier: Sequence[Addon]) -> Iterator[tuple[str, str]]:
    for other in earlier:
        if addon.name and addon.name == other.name:
            yield "the name appears twice", "a name for each add-on"
        levels = {each.pod_security for each in (addon, other) if each.is_present} - {""}
        if addon.namespace == other.namespace and len(levels) > 1:
            yield f"pod_security is {addon.pod_security}", f"{other.pod_security}, as for {other.name} in its namespace"


def _label(max_length: int) -> Callable[[Any], str]:
    def parse(value: Any) -> str:
        if not isinstance(value, str) or dns1123_label_errors(value) or len(value) > max_length:
            raise InvalidValueError(repr(value), f"at most {max_length} lowercase letters, digits and '-'")
        return value

    return parse


def _text(value: Any) -> str:
    if not isinstance(value, str) or not value:
        raise InvalidValueError(_type_of(value), "a string in quotes")
    return value


def _checksum(value: Any) -> str:
    """Any number of digits passes, so that a placeholder leads to the error that shows the real value."""
    if not isinstance(value, str) or not re.fullmatch(r"sha256:[0-9a-fA-F]+", value):
        raise InvalidValueError(repr(value), "sha256: and hexadecimal digits")
    return value.lower()


def _paths(value: Any) -> list[str]:
    paths = value if isinstance(value, list) else [value]
    if not paths or not all(isinstance(path, str) and path for path in paths):
        raise InvalidValueError(_type_of(value), "a file or a directory, or a list of them")
    for url in (path for path in paths if "://" in path):
        raise InvalidValueError(without_credentials(url), "a path; list a URL in the resources of a kustomization")
    return paths


def _objects(value: Any) -> list[Mapping[str, Any]]:
    objects = value if isinstance(value, list) else [value]
    if not objects or not all(isinstance(each, Mapping) for each in objects):
        raise InvalidValueError(_type_of(value), "an object, or a list of objects")
    return objects


def _values(value: Any) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise InvalidValueError(_type_of(value), "a mapping; read a file with lookup('file', PATH) | from_yaml")
    return value


def _type_of(value: Any) -> str:
    if value in (None, "", [], {}):
        return "empty"
    names = {bool: "a boolean", str: "a string", list: "a list", Mapping: "a mapping"}
    return next((name for type_, name in names.items() if isinstance(value, type_)), "a number")


_PARSERS: Mapping[str, Callable[[Any], Any]] = {
    "name": _label(MAX_NAME_LENGTH),
    "namespace": _label(63),
    "src": _paths,
    "definition": _objects,
    "chart": _text,
    "repo": _text,
    "version": _text,
    "checksum": _checksum,
    "values": _values,
    "pod_security": one_of("privileged", "baseline", "restricted"),
    "network": boolean,
    "state": one_of("present", "absent"),
}
