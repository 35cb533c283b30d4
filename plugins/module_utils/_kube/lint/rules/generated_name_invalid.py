# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A valid name from which a controller derives an invalid one, so that it creates no pods.

Kubernetes 1.28 - 1.38, pkg/controller: history (ControllerRevisionName), statefulset (initIdentity, updateStorage),
deployment (getNewReplicaSet), cronjob (getJobName).
"""

from __future__ import annotations

from ...api.findings import FRAGILE, IMPOSSIBLE
from ...api.names import dns1123_label_errors
from ...api.objects import int_or_default, mapping, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

MAX_LABEL, MAX_SUBDOMAIN = 63, 253
# A hash has one character per decimal digit of a 32-bit number: 77% have 10, and only 0.02% have fewer than 7.
SHORT_HASH, LONG_HASH = 7, 10
SCHEDULE_SUFFIX = "-30000000"  # minutes since 1970


def check(context: CheckContext) -> Diagnostics:
    for obj in context.of_kind("StatefulSet", "apps"):
        yield from _with_hash(obj, "the pod label controller-revision-hash", MAX_LABEL)
        yield from _copied_names(obj)
    if not context.gates.has("names of replica sets are truncated"):
        for obj in context.of_kind("Deployment", "apps"):
            yield from _with_hash(obj, "the name of the ReplicaSet", MAX_SUBDOMAIN)
    for obj in context.of_kind("CronJob", "batch"):
        job = mapping(mapping(obj.spec.get("jobTemplate")).get("spec"))
        if job.get("completionMode") == "Indexed" and (count := int_or_default(job.get("completions"))) > 0:
            suffix = f"{SCHEDULE_SUFFIX}-{count - 1}"
            if obj.name and dns1123_label_errors(obj.name + suffix):
                message = f"no Job is created: a pod's hostname, such as {obj.name}{suffix}, must be a DNS label"
                fix = f"use a name of at most {MAX_LABEL - len(suffix)} characters, without dots"
                yield Diagnostic(obj, IMPOSSIBLE, "metadata.name", message, fix)


def _with_hash(obj: InputObject, derived: str, limit: int) -> Diagnostics:
    room = limit - len(f"{obj.name}-")
    if room < LONG_HASH:
        certainty, effect = (
            (IMPOSSIBLE, "no pod is created") if room < SHORT_HASH else (FRAGILE, "most revisions get no pods")
        )
        message = (
            f"{effect}: {derived} consists of this name ({len(obj.name)} characters), a hyphen and a hash of up to "
            f"{LONG_HASH} characters, but must be no more than {limit} characters"
        )
        fix = f"use a name of at most {limit - LONG_HASH - 1} characters"
        yield Diagnostic(obj, certainty, "metadata.name", message, fix)


def _copied_names(obj: InputObject) -> Diagnostics:
    claims = indexed(obj.spec, "volumeClaimTemplates", "spec")
    names = [(f"{path}.metadata.name", name_of(claim), "a volume name") for path, claim in claims]
    for field, name, use in [("spec.serviceName", text(obj.spec.get("serviceName")), "the subdomain"), *names]:
        if name and dns1123_label_errors(name):
            message = f"no pod is created: {name} becomes {use} of the pods, which must be a DNS label"
            fix = f"use at most {MAX_LABEL} lowercase letters, digits and hyphens"
            yield Diagnostic(obj, IMPOSSIBLE, field, message, fix)


RULE = Rule("generated-name-invalid", scope=RELEASE, check=check)
