# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that run ansible-playbook, on the controller or on simulated hosts. They need no root and open no socket."""

from __future__ import annotations

import pytest
from ansible.plugins.loader import init_plugin_loader
from ansible.utils.collection_loader import AnsibleCollectionConfig

if AnsibleCollectionConfig.collection_finder is None:
    init_plugin_loader()

# It takes about a quarter of the time. If it starts late, it runs alone at the end.
LONGEST_TEST = "test_no_field_does_harm_in_its_turn"


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: item.name != LONGEST_TEST)


@pytest.fixture(scope="session")
def prepared(tmp_path_factory):
    from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import prepare_project, stop_servers

    yield prepare_project(tmp_path_factory.mktemp("controller"))
    stop_servers()


@pytest.fixture
def controller(prepared):
    """The project from which a test runs playbooks on simulated hosts."""
    from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import new_project

    return new_project(prepared)
