# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""S3-02 to S3-06: hosts lie in one more field in each run, with values that stop the run or change its course."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.lying_host.answers import LIARS, has_truth, honest_fields
from ansible_collections.quorum.kube.tests.unit.lying_host.test_lying_host import (  # noqa: F401 (a fixture)
    RUNS,
    controller_directory,
    harm,
    run,
)


def true_fields(received):
    """Return the fields, such as `host_info.hostname`, in which the liars have left a true value."""
    names = set()
    for entry in received:
        if entry["host"] in LIARS:
            fields = honest_fields(entry["host"], entry["kind"], entry["options"])
            names.update(f"{entry['kind']}.{name}" for name, value in fields.items() if has_truth(value))
    return names


@pytest.fixture(scope="module", name="status_fields")
def fields_of_status(controller):
    """Other playbooks import status, so its fields need only one turn."""
    return true_fields(run(controller, "quorum.kube.status")[1])


@pytest.mark.parametrize("arguments", ["status", *RUNS])
def test_no_field_does_harm_in_its_turn(controller, status_fields, monkeypatch, arguments):
    command = f"quorum.kube.{arguments}".split()
    fields = status_fields if arguments == "status" else true_fields(run(controller, *command)[1]) - status_fields
    found = []

    for field in sorted(fields):
        monkeypatch.setenv("CONTRADICTED", field)
        process, received = run(controller, *command)
        harmed = sorted(set(harm(controller, received)))
        print(f"{command[0]}, {field}: exit code {process.returncode}, {harmed or 'no harm'}")
        found += harmed

    assert fields
    assert [] == found
