# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which backups expire, also among planted ones."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup import retention
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError

DAY, NOW = 86400, 1736942400  # Wednesday, 2025-01-15T12:00:00Z
KEEP = {"last": 12, "daily": 7, "weekly": 4, "monthly": 6}


def backup(name, age, ca="ca=a"):
    return retention.Listed(name, NOW - age, "", "m1", ca)


REAL = [backup(f"real-{index}", index * DAY / 4 + 60) for index in range(800)]


def kept(snapshots, keep=None, arrivals=()):
    ordered = sorted(snapshots, key=lambda snapshot: snapshot.time)
    times = {snapshot.id: snapshot.time for snapshot in snapshots} | dict(arrivals)
    return set(snapshots) - set(retention.expired(ordered, keep or KEEP, times, NOW))


@pytest.mark.parametrize(
    ("keep", "indexes"),
    [({"last": 2}, [0, 1]), ({"daily": 2}, [0, 1, 5]), ({"weekly": 1}, [0, 9]), ({"monthly": 1}, [0, 57])],
)
def test_the_newest_backups_stay_and_the_first_of_each_period(keep, indexes):
    assert {REAL[index] for index in indexes} == kept(REAL, keep)


@pytest.mark.parametrize("step", [0.01, DAY / 24], ids=["just before now", "in each hour of the past"])
def test_planted_backups_displace_none_that_a_period_keeps(step):
    planted = [backup(f"planted-{index}", index * step) for index in range(5000)]
    periods = kept(REAL, {**KEEP, "last": 0}) - {REAL[0]}

    assert periods <= kept([*REAL, *planted], arrivals={snapshot.id: NOW - 1 for snapshot in planted})


def test_backups_of_another_ca_or_without_one_displace_none():
    others = [backup("other", 1, "ca=b"), backup("foreign", 2, ""), backup("also foreign", 3, "")]

    assert {REAL[0], *others} == kept([*REAL, *others], {"last": 1})


@pytest.mark.parametrize("date", ["2025-01-15T12:10:01Z", "2025-01-15T11:00:00-02:00", "0000-01-01T00:00:00Z"])
def test_a_future_or_invalid_date_stops_the_retention(date):
    retention.check_dates([backup("a fast clock", -600)], NOW)

    with pytest.raises(InputError, match="dated in the future: 1"):
        retention.check_dates(retention.parse_listing(json.dumps([{"id": "a", "time": date}])), NOW)
