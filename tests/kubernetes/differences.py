# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the failed comparisons of a JUnit report, each with the upstream file that has its message."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from xml.etree import ElementTree

# The directories with the messages that the gate predicts, by Go module.
MESSAGES = {
    "k8s.io/kubernetes": ("pkg/api", "pkg/apis", "pkg/registry", "pkg/scheduler", "plugin/pkg/admission"),
    "k8s.io/apiextensions-apiserver": ("pkg/apis", "pkg/apiserver", "pkg/registry"),
    "k8s.io/apimachinery": ("pkg/api", "pkg/apis", "pkg/util/validation"),
    "k8s.io/apiserver": ("pkg/admission", "pkg/cel"),
    "k8s.io/pod-security-admission": ("policy",),
}
# Where to look if a difference has no message, by a part of the test's name. The first match counts.
SUBJECTS = {
    "test_the_fields": "api/openapi-spec/swagger.json",
    "test_the_served_apis": "pkg/controlplane/instance.go",
    "test_the_feature_gates": "pkg/features/kube_features.go",
    "test_qos": "pkg/apis/core/v1/helper/qos/qos.go, pkg/apis/core/v1/defaults.go",
    "test_scheduling": "pkg/scheduler/framework/plugins/",
    "test_devices": "pkg/scheduler/framework/plugins/dynamicresources/",
    "drain": "pkg/registry/core/pod/storage/eviction.go",
    "test_controllers": "pkg/controller/",
    "test_warnings": "pkg/api/pod/warnings.go, pkg/registry/",
    "test_mutations": "pkg/apis/",
    "test_tables": "pkg/apis/",
    "test_updates": "pkg/apis/",
    "test_validity": "pkg/apis/",
}
_SHORTEST = 16  # Shorter texts occur everywhere.


def upstream_messages(modules: Mapping[str, Path]) -> dict[str, str]:
    """Return FILE:LINE of each text in the Go source, split at the verbs of a format."""
    found: dict[str, str] = {}
    for module, root in modules.items():
        for path in sorted(path for name in MESSAGES.get(module, ()) for path in (root / name).rglob("*.go")):
            if not path.name.endswith(("_test.go", ".pb.go")) and "testing" not in path.relative_to(root).parts:
                for number, line in enumerate(path.read_text().splitlines(), 1):
                    for text in _texts(line):
                        found.setdefault(text, f"{module}/{path.relative_to(root)}:{number}")
    return found


def _texts(line: str) -> Iterator[str]:
    for literal in re.findall(r'//.*|"((?:[^"\\]|\\.)*)"', line):
        parts = (part.strip() for part in re.split(r"%[-+#.\d]*\w|\\.", literal))
        yield from (part for part in parts if len(part) >= _SHORTEST and " " in part)


def differences(report: str, messages: Mapping[str, str], gate: str) -> Iterator[str]:
    """Yield an entry for each failed test. Of the messages in one line, prefer one that the gate's source lacks."""
    for case in ElementTree.fromstring(report).iter("testcase"):
        for failure in (*case.iter("failure"), *case.iter("error")):
            name = f"{case.get('classname', '').rpartition('.')[2]}.py::{case.get('name')}"
            # The attribute is abbreviated. In the text, pytest marks the lines of the error with E.
            said = re.findall(r"(?m)^E +(.*)", failure.text or "") or [failure.get("message", "")]
            found = ([text for text in messages if text in line] for line in said)
            shown = (max(texts, key=lambda text: (text not in gate, len(text))) for texts in found if texts)
            lines = [f'"{text}": {messages[text]}' for text in dict.fromkeys(shown)]
            place = next((f": k8s.io/kubernetes/{path}" for part, path in SUBJECTS.items() if part in name), "")
            yield "\n    ".join([name, *(lines or [said[0].partition("\n")[0][:100] + place])])
