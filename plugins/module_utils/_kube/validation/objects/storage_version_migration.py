# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a StorageVersionMigration (kubernetes 1.37 `pkg/apis/storagemigration/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1035_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormatCheck


def validate_migration(context: ValidationContext, migration: Object) -> None:
    resource = (migration.get("spec") or {}).get("resource") or {}
    if not resource.get("resource"):
        context.errors.required("spec.resource.resource", "resource is required to be set")
    checks: dict[str, FormatCheck] = {"resource": dns1035_label_errors, "group": dns1123_subdomain_errors}
    for name, check in checks.items():
        if resource.get(name) and (messages := check(resource[name])):
            context.errors.invalid(f"spec.resource.{name}", resource[name], ",".join(messages))
