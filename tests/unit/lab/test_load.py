"""How the scenario operate counts the restarts of API servers from the requests of its clients."""

from __future__ import annotations

import pytest
from load import NOT_READY, STOPPED, Request, overlaps, restarts

ERRORS = {".": "", "x": STOPPED, "5": NOT_READY, "?": "timed out"}


def seen(server, timeline):
    """Return the restarts in a timeline with one request per second."""
    return restarts(Request(server, second * 10**6, second + 0.1, ERRORS[mark]) for second, mark in enumerate(timeline))


@pytest.mark.parametrize(
    ("timeline", "expected"),
    [
        pytest.param("..5?5..", 0, id="slow or unready"),
        pytest.param("xx55...", 0, id="first start"),
        pytest.param(".xx?5x5.", 1, id="one restart"),
        pytest.param(".xx.xx.", 2, id="two restarts"),
    ],
)
def test_a_restart_is_a_closed_port_after_a_ready_server(timeline, expected):
    assert expected == len(seen("a", timeline))


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        pytest.param(".xx5.....", ".....xx5.", 0, id="one after the other"),
        pytest.param(".xx???...", "....xx5..", 0, id="the first one is only slow"),
        pytest.param(".xx555...", "....xx5..", 1, id="the first one is not ready"),
        pytest.param(".xxx5....", ".xxx5....", 1, id="at once"),
    ],
)
def test_a_server_must_not_stop_before_the_previous_one_is_back(first, second, expected):
    assert expected == len(overlaps(seen("a", first) + seen("b", second)))
