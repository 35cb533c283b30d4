# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The heap settings of common runtimes."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.heap import heap_settings, largest_heap

MI = 1 << 20


def container(*args, image="app", **variables):
    return {"image": image, "args": list(args), "env": [{"name": name, "value": variables[name]} for name in variables]}


SIZES = {
    "the last setting wins": (container("-Xmx4g", "-Xmx512M"), 512),
    "the command line overrides JAVA_TOOL_OPTIONS": (container("-Xmx512m", JAVA_TOOL_OPTIONS="-Xmx4g"), 512),
    "_JAVA_OPTIONS overrides the command line": (container("-Xmx512m", _JAVA_OPTIONS="-Xmx4g"), 4096),
    "an initial size alone": (container(JAVA_OPTS="-Xms2g"), 2048),
    "a maximum overrides a percentage": (container("-XX:MaxRAMPercentage=100", "-Xmx256m"), 256),
    "a percentage": (container("-XX:MaxRAMPercentage=75.0"), 768),
    "a reference to a variable": (container("-Xmx$(HEAP)m", HEAP="300"), 300),
    "a comment in a script": (container("java -Xmx1g\n# -Xmx8g"), 1024),
    "a variable in megabytes": (container(ZOO_HEAP_SIZE="1024"), 1024),
    "a variable with a unit": (container(MAX_HEAP_SIZE="2G"), 2048),
    "Node.js": (container(NODE_OPTIONS="--max_old_space_size=700"), 700),
    "Go": (container(GOMEMLIMIT="900MiB"), 900),
    ".NET counts in hexadecimal": (container(DOTNET_GCHeapHardLimit="0x10000000"), 256),
    "Redis": (container("--maxmemory", "2gb"), 2048),
    "memcached": (container("-v", "-m", "64", image="example.com/memcached:1"), 64),
    "MongoDB": (container("--wiredTigerCacheSizeGB=0.25"), 256),
    "MySQL": (container("--innodb-buffer-pool-size=1G"), 1024),
    "PostgreSQL counts in pages": (container("-c", "shared_buffers=1024"), 8),
}


@pytest.mark.parametrize(("value", "mebibytes"), SIZES.values(), ids=SIZES)
def test_the_size_of_a_setting(value, mebibytes):
    assert mebibytes * MI == largest_heap(value, 1024 * MI).size


@pytest.mark.parametrize("value", [container("-Xmx${HEAP}m"), container("-m", "4096"), container(GOMEMLIMIT="off")])
def test_what_is_no_size_is_no_setting(value):
    assert largest_heap(value, MI) is None


@pytest.mark.parametrize(
    ("value", "exceeds"),
    [(container("-Xmx960m"), False), (container("-Xmx961m"), True), (container(GOMEMLIMIT="1GiB"), False)],
)
def test_only_some_runtimes_need_room_beside_the_setting(value, exceeds):
    assert exceeds == largest_heap(value, 1024 * MI).exceeds(1024 * MI)


@pytest.mark.parametrize("value", [value for value, _size in SIZES.values()], ids=SIZES)
def test_the_settings_alone_give_the_same_size(value):
    assert largest_heap(value, MI).size == largest_heap(heap_settings(value), MI).size


def test_the_settings_alone_have_no_secret():
    value = container("-S", "secret", "-m", "64", image="memcached", JAVA_OPTS="-Dkey=secret -Xmx1g", TOKEN="secret")

    assert {"env": [{"name": "JAVA_OPTS", "value": "-Xmx1g"}], "args": ["memcached -m 64"]} == heap_settings(value)


@pytest.mark.parametrize(
    "content",
    ["maxmemory 2gb\n# maxmemory 9gb", "[mysqld]\ninnodb_buffer_pool_size = 2G", "shared_buffers = 2GB", "-Xmx2g"],
)
def test_the_size_in_a_file(content):
    assert 2048 * MI == largest_heap({}, MI, files={"a.conf": content}).size


@pytest.mark.parametrize(
    "name",
    ["ES_HEAP_SIZE", "JVM_MAXIMUM_MEMORY", "MEMCACHED_CACHE_SIZE", "NEO4J_server_memory_heap_max__size", "SOLR_HEAP"],
)
def test_a_variable_that_is_only_a_size(name):
    assert 512 * MI == largest_heap(container(**{name: "512m"}), MI).size


@pytest.mark.parametrize(
    "value",
    [
        container(DB_PASSWORD="-Xmx123"),
        container(JAVA_KEYSTORE_PASSWORD="correct -Xmx123 horse"),
        container(DSN="db -Xmx123"),
        container(JAVA_OPTS="-Dlogin=ab-Xmx123"),
        container(JAVA_OPTS="-Dlogin=-Xmx123"),
        container(JAVA_OPTS="-Xmx123!ab"),
        container("--password", "-Xmx123"),
        container("--login=$(PASSWORD)", PASSWORD="-Xmx123"),
    ],
)
def test_no_part_of_a_password_passes_for_a_setting(value):
    assert {} == heap_settings(value)


@pytest.mark.parametrize("word", ["-J-Xmx1g", "--jvm-opts=-Xmx1g", 'JAVA_OPTS="-Xmx1g -Dkey=a-Xmx123" run'])
def test_a_setting_may_be_the_value_of_a_flag_for_options(word):
    assert {"args": ["-Xmx1g"]} == heap_settings(container(word))
