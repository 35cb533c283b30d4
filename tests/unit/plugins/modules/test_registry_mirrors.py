# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module registry_mirrors. tests/offline pulls images with its files."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import HEADER, Downloads, parse_mirrors
from ansible_collections.quorum.kube.plugins.modules.internal import registry_mirrors

DIRECTORY = "/etc/containerd/certs.d"
HOSTS = f"{DIRECTORY}/docker.io/hosts.toml"
CA = "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n"
CA_FILE = "quorum-kube-704bd2ba79e5c2f5.pem"
PLAIN, PRIVATE = "http://[fd00::1]:5000/", "https://u:s3c@m.test/v2/hub"


def configure(host, *urls, check_mode=False, ca_cert="", **registries):
    mirrors = parse_mirrors({**({"docker.io": list(urls)} if urls else {}), "github.com": PLAIN, **registries})
    downloads = Downloads(mirrors, ca_cert).as_option()
    return host.run_module(registry_mirrors, downloads=downloads, marker="/marker", check_mode=check_mode)


def test_the_mirrors_of_a_registry_keep_their_order_and_only_root_reads_the_login(host):
    result = configure(host, PRIVATE, PLAIN, ca_cert=CA)

    assert {
        f"_default/{CA_FILE}": CA,
        "_default/hosts.toml": f'{HEADER}kube_mirrors\nca = "{CA_FILE}"\n',
        f"docker.io/{CA_FILE}": CA,
        "docker.io/hosts.toml": f"""{HEADER}kube_mirrors
ca = "{CA_FILE}"

[host."https://m.test/v2/hub"]
capabilities = ["pull", "resolve"]
override_path = true
ca = "{CA_FILE}"
[host."https://m.test/v2/hub".header]
Authorization = "Basic dTpzM2M="

[host."http://[fd00::1]:5000"]
capabilities = ["pull", "resolve"]
ca = "{CA_FILE}"
""",
    } == host.files(DIRECTORY)
    assert 0o600 == host.file(HOSTS).stat().st_mode & 0o777
    assert "dTpzM2M" not in str(result)
    assert not configure(host, PRIVATE, PLAIN, ca_cert=CA)["changed"]


def test_a_readable_login_is_repaired(host):
    configure(host, PRIVATE)
    host.file(HOSTS).chmod(0o644)

    assert [HOSTS] == configure(host, PRIVATE)["written"]
    assert 0o600 == host.file(HOSTS).stat().st_mode & 0o777


def test_removed_mirrors_leave_only_unmanaged_files(host):
    unmanaged = {"quay.io/hosts.toml": "server = 'x'\n", "docker.io/own.crt": CA}
    for name, text in unmanaged.items():
        host.write(f"{DIRECTORY}/{name}", text)
    configure(host, PRIVATE, ca_cert=CA, _default=PLAIN)

    result = configure(host, PLAIN)

    assert ["_default/hosts.toml", f"_default/{CA_FILE}", f"docker.io/{CA_FILE}"] == [
        path.removeprefix(f"{DIRECTORY}/") for path in result["removed"]
    ]
    assert "dTpzM2M" not in str(result)
    assert (True, False) == (host.exists("/marker"), host.exists(f"{DIRECTORY}/_default"))
    assert configure(host)["changed"]
    assert (unmanaged, False) == (host.files(DIRECTORY), host.exists("/marker"))


def test_check_mode_changes_nothing(host):
    configure(host, PRIVATE)
    before = host.files("/")

    assert configure(host, _default=PLAIN, check_mode=True)["changed"]
    assert before == host.files("/")


def test_an_unmanaged_file_is_never_replaced(host):
    host.write(HOSTS, "server = 'x'\n")

    assert configure(host, PRIVATE)["msg"].startswith(f"{HOSTS}: an unmanaged file")
    assert {"docker.io/hosts.toml": "server = 'x'\n"} == host.files(DIRECTORY)


def test_an_uninstall_removes_the_mirrors_that_the_inventory_still_has(host):
    configure(host, PRIVATE)
    downloads = Downloads(parse_mirrors({"docker.io": PRIVATE})).as_option()

    host.run_module(registry_mirrors, state="absent", downloads=downloads, marker="/marker")

    assert ({}, False) == (host.files(DIRECTORY), host.exists("/marker"))
