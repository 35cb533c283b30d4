# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Import the validation of a kind when its first object arrives.

Ansible keeps no bytecode of collections, so each play compiles every file that it imports.
"""

from __future__ import annotations

from functools import cache
from importlib import import_module

from ...api.objects import Object
from ..context import ObjectValidator, ValidationContext


def validator(name: str) -> ObjectValidator:
    """Return a function of this directory by its file and name, such as `ingress.validate_ingress`."""

    def validate(context: ValidationContext, manifest: Object) -> None:
        _imported(name)(context, manifest)

    return validate


@cache
def _imported(name: str) -> ObjectValidator:
    file, function = name.split(".")
    found: ObjectValidator = getattr(import_module(f".{file}", __package__), function)
    return found


def packed_files() -> dict[str, object]:
    """Return the files for `validator`. Only a test calls this, but Ansible packs only the files of imports."""
    # pylint: disable=possibly-unused-variable,unused-import
    from . import (  # noqa: F401
        admission_policy,
        api_service,
        certificates,
        configuration,
        cron_job,
        daemon_set,
        deployment,
        device_class,
        endpoints,
        flow_control,
        horizontal_pod_autoscaler,
        ingress,
        job,
        lease,
        limit_range,
        namespace,
        network_policy,
        node,
        persistent_volume,
        persistent_volume_claim,
        pod,
        pod_disruption_budget,
        priority_class,
        rbac,
        replica_set,
        replication_controller,
        resource_claim,
        resource_quota,
        runtime_class,
        service,
        service_cidr,
        stateful_set,
        storage,
        storage_version_migration,
        webhook_configuration,
    )

    return locals()
