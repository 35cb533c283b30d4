"""The asset script with a download server on loopback. No test here runs a build."""

from __future__ import annotations

import hashlib
import http.server
import io
import json
import tarfile
import threading
import urllib.request

import fetch
import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import NAMED_ADDONS
from quorum_assets import addons, conda, downloads, golang, images, projects, versions
from quorum_assets.console import AssetError

CONTENT = b"\x7fELF" + bytes(range(256)) * 64


class Files(http.server.BaseHTTPRequestHandler):
    files: dict[str, bytes] = {}
    asked: list[tuple[str, str | None]] = []
    failures = 0

    def do_GET(self):
        asked_range = self.headers.get("Range")
        self.asked.append((self.path, asked_range))
        if len(self.asked) <= self.failures:
            self.send_error(503)
            return
        if self.path not in self.files:
            self.send_error(404)
            return
        body = self.files[self.path]
        start = int(asked_range.removeprefix("bytes=").rstrip("-")) if asked_range else 0
        if start >= len(body) and start:
            self.send_error(416)
            return
        self.send_response(206 if start else 200)
        self.send_header("Content-Length", str(len(body) - start))
        self.end_headers()
        self.wfile.write(body[start:])

    def log_message(self, *_arguments):
        pass


@pytest.fixture(name="server")
def url_of_a_server(monkeypatch, tmp_path):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Files)
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    monkeypatch.setattr(downloads.time, "sleep", lambda _seconds: None)
    monkeypatch.setattr(projects, "build", lambda *_arguments: pytest.fail("a build was started"))
    monkeypatch.setenv("QUORUM_KUBE_CACHE", str(tmp_path))
    monkeypatch.setattr(projects, "toolchain", lambda _cache: None)
    for name in ("KUBERNETES_ASSETS", "QUORUM_KUBE_VERSION", "QUORUM_KUBE_PREBUILT"):
        monkeypatch.delenv(name, raising=False)
    Files.asked = []
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    thread.join()
    server.server_close()


@pytest.fixture(name="fetch")
def script_against_the_server(server, monkeypatch):
    for name in ("ETCD_URL", "CONTAINERD_URL", "CNI_URL"):
        monkeypatch.setattr(projects, name, f"{server}/{{file}}")
    monkeypatch.setattr(projects, "KUBERNETES_URL", f"{server}/{{program}}")
    monkeypatch.setitem(vars(projects.KUBERNETES), "packages", None)
    return fetch


@pytest.fixture(name="internet")
def every_https_url_leads_to_the_server(server):
    class ToLoopback(urllib.request.HTTPSHandler):
        def https_open(self, req):
            return self.parent.open(f"{server}/{req.host}{req.selector}")

    urllib.request.install_opener(urllib.request.build_opener(urllib.request.ProxyHandler({}), ToLoopback))
    yield
    urllib.request.install_opener(None)


def serve(content, sum_of=None):
    published = hashlib.sha256(sum_of or content).hexdigest().encode()
    Files.files = {"/kubectl": content, "/kubectl.sha256": published}


def test_an_official_build_with_the_published_checksum_is_installed(fetch, tmp_path, capsys):
    serve(CONTENT)

    assert 0 == fetch.main(["kubectl"])

    folder = tmp_path / "programs" / f"kubernetes-{fetch.KUBERNETES.version}"
    assert f"{folder}\n" == capsys.readouterr().out
    assert (CONTENT, 0o755) == ((folder / "kubectl").read_bytes(), (folder / "kubectl").stat().st_mode & 0o777)
    assert ["kubectl"] == [path.name for path in folder.iterdir()]


def publish(url, sums, *members):
    """Serve an archive and, in its directory, a file with its checksum and its name."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w:gz") as archive:
        for member in members:
            entry = tarfile.TarInfo(member)
            entry.size = len(CONTENT)
            archive.addfile(entry, io.BytesIO(CONTENT))
    directory, _slash, name = url.rpartition("/")
    line = f"{hashlib.sha256(content.getvalue()).hexdigest()}  {name}\n"
    Files.files |= {url: content.getvalue(), f"{directory}/{sums.format(name)}": line.encode()}


def publish_the_official_releases():
    """Serve the default versions under the hosts and paths of their projects."""
    arch, github = downloads.arch(), "/github.com/{}/releases/download/{}".format
    Files.files = {}
    for program in projects.KUBERNETES.programs:
        url = f"/dl.k8s.io/release/{projects.KUBERNETES.version}/bin/linux/{arch}/{program}"
        Files.files |= {url: CONTENT, f"{url}.sha256": hashlib.sha256(CONTENT).hexdigest().encode()}
    version = projects.ETCD.version
    name = f"etcd-{version}-linux-{arch}"
    members = [f"{name}/{program}" for program in projects.ETCD.programs]
    publish(f"{github('etcd-io/etcd', version)}/{name}.tar.gz", "SHA256SUMS", *members)
    version = projects.CONTAINERD.version
    for name in ("containerd", "containerd-static"):
        url = f"{github('containerd/containerd', version)}/{name}-{version[1:]}-linux-{arch}.tar.gz"
        publish(url, "{}.sha256sum", *(f"bin/{program}" for program in projects.CONTAINERD.programs))
    version = projects.CNI_PLUGINS.version
    url = f"{github('containernetworking/plugins', version)}/cni-plugins-linux-{arch}-{version}.tgz"
    publish(url, "{}.sha256", *(f"./{program}" for program in projects.CNI_PLUGINS.programs))
    version = projects.COREDNS.version
    publish(f"{github('coredns/coredns', version)}/coredns_{version[1:]}_linux_{arch}.tgz", "{}.sha256", "coredns")


def test_with_internet_access_the_demo_downloads_the_default_versions(internet, monkeypatch, tmp_path):
    publish_the_official_releases()
    monkeypatch.setenv("QUORUM_KUBE_PREBUILT", "yes")
    monkeypatch.setattr(fetch, "default_version", versions.default_version)  # without the answers of earlier tests
    monkeypatch.setattr(images, "make", lambda *_arguments: None)  # It needs Go and the machine's nft.

    fetch.main(["cluster"])

    wanted = (projects.KUBERNETES, projects.ETCD, projects.CONTAINERD, projects.CNI_PLUGINS, projects.COREDNS)
    expected = {f"{project.name}-{project.version}/{program}" for project in wanted for program in project.programs}
    assert expected == {f"{path.parent.name}/{path.name}" for path in tmp_path.glob("programs/*/[!.]*")}


@pytest.mark.parametrize("is_published", [True, False])
def test_the_demo_gets_crictl_only_without_a_build(internet, monkeypatch, tmp_path, is_published):
    monkeypatch.setenv("QUORUM_KUBE_PREBUILT", "yes")
    Files.files = {}
    if is_published:
        url = projects.CRICTL_URL.format(version=projects.CRICTL.version, arch=downloads.arch())
        publish(url.removeprefix("https:/"), "{}.sha256", "crictl")

    fetch.main(["crictl"])

    assert is_published == any(tmp_path.glob("programs/*/crictl"))


@pytest.mark.parametrize(("version", "expected"), [("1.0.6", "/"), ("1.0.9", "/"), ("1.1.3", "proxy-tools-bookworm")])
def test_kube_proxy_gets_no_nft_whose_sets_crash_that_of_the_hosts(monkeypatch, tmp_path, version, expected):
    nft = tmp_path / "nft"
    nft.write_text(f"#!/bin/sh\necho 'nftables v{version} (Name #5)'\n")
    nft.chmod(0o755)
    monkeypatch.setattr(images, "_found", lambda _program, _package: nft)
    monkeypatch.setattr(images.debian, "unpack", lambda _suite, _packages, root: root.mkdir())

    assert tmp_path / expected == images.proxy_tools_root(tmp_path)


def test_a_cached_binary_is_not_downloaded_again(fetch):
    serve(CONTENT)
    fetch.main(["kubectl"])
    Files.asked = []

    fetch.main(["kubectl"])

    assert [] == Files.asked


def test_an_interrupted_download_resumes(fetch, tmp_path):
    serve(CONTENT)
    folder = tmp_path / "programs" / f"kubernetes-{fetch.KUBERNETES.version}"
    folder.mkdir(parents=True)
    (folder / ".kubectl.part").write_bytes(CONTENT[:100])

    fetch.main(["kubectl"])

    assert [("/kubectl.sha256", None), ("/kubectl", "bytes=100-")] == Files.asked
    assert CONTENT == (folder / "kubectl").read_bytes()


def test_a_corrupt_partial_download_is_discarded(fetch, tmp_path):
    serve(CONTENT)
    folder = tmp_path / "programs" / f"kubernetes-{fetch.KUBERNETES.version}"
    folder.mkdir(parents=True)
    (folder / ".kubectl.part").write_bytes(b"x" * (len(CONTENT) + 5))

    fetch.main(["kubectl"])

    assert CONTENT == (folder / "kubectl").read_bytes()


def test_a_binary_with_a_wrong_checksum_is_never_installed(fetch, tmp_path):
    serve(CONTENT, sum_of=b"other")

    with pytest.raises(AssetError, match="could not be downloaded with the sum"):
        fetch.main(["kubectl"])

    assert [] == list((tmp_path / "programs" / f"kubernetes-{fetch.KUBERNETES.version}").iterdir())


def test_a_pinned_checksum_must_be_the_published_one(fetch, monkeypatch, tmp_path):
    serve(CONTENT)
    pins = tmp_path / "pins"
    url = projects.KUBERNETES_URL.format(program="kubectl")
    published = hashlib.sha256(CONTENT).hexdigest()
    monkeypatch.setenv("QUORUM_KUBE_PINS", str(pins))

    for text, found in (("", "none"), (f"{'0' * 64}  {url}\n", "0" * 64)):
        pins.write_text(text)
        with pytest.raises(AssetError, match=f"with the sum {published}, pinned in {pins} is {found}$"):
            fetch.main(["kubectl"])
    pins.write_text(f"{published}  {url}\n")

    assert 0 == fetch.main(["kubectl"])


@pytest.mark.parametrize(
    ("module", "project"),
    [
        ("github.com/containerd/containerd/v2", projects.CONTAINERD),
        ("github.com/containernetworking/plugins", projects.CNI_PLUGINS),
        ("github.com/coredns/coredns", projects.COREDNS),
        ("go.etcd.io/etcd/server/v3", projects.ETCD),
        ("k8s.io/kubernetes", projects.KUBERNETES),
        ("sigs.k8s.io/cri-tools", projects.CRICTL),
    ],
)
def test_the_source_of_each_project_has_a_pinned_checksum(module, project):
    assert f"\n{module} {project.version} h1:" in f"\n{golang.PINNED_MODULES.read_text()}"


def test_a_version_that_is_not_published_is_an_error_and_no_build(fetch):
    Files.files = {}

    with pytest.raises(AssetError, match="HTTP 404"):
        fetch.main(["kubectl"])


def test_a_failed_request_is_repeated_instead_of_a_build(fetch, monkeypatch, tmp_path):
    serve(CONTENT)
    monkeypatch.setattr(Files, "failures", 2)

    fetch.main(["kubectl@1.34.3"])

    assert CONTENT == (tmp_path / "programs/kubernetes-v1.34.3/kubectl").read_bytes()


def test_an_unreachable_server_causes_an_announced_build(fetch, monkeypatch, capsys):
    built = []
    monkeypatch.setattr(projects, "KUBERNETES_URL", "http://127.0.0.1:9/{program}")
    monkeypatch.setattr(projects, "build", lambda programs, *_arguments: built.append(programs))

    fetch.main(["kubectl"])

    assert [["kubectl"]] == built
    assert "note: building kubernetes" in capsys.readouterr().err


@pytest.fixture(name="package")
def conda_package_in_a_local_channel(fetch, monkeypatch, tmp_path):
    """kubectl 1.34.3 in a real conda channel, while the official server is unreachable."""
    subdir = tmp_path / "channel" / conda.PLATFORMS[downloads.arch()]
    subdir.mkdir(parents=True)
    (tmp_path / "kubectl").write_bytes(CONTENT)
    package = subdir / "kubernetes-client-1.34.3-0.tar.bz2"
    with tarfile.open(package, "w:bz2") as archive:
        archive.add(tmp_path / "kubectl", "bin/kubectl")
    record = {"name": "kubernetes-client", "version": "1.34.3", "build": "0", "build_number": 0, "depends": []}
    record["sha256"] = hashlib.sha256(package.read_bytes()).hexdigest()
    (subdir / "repodata.json").write_text(json.dumps({"packages": {package.name: record}}))
    packages = conda.CondaPackages({"kubectl": "kubernetes-client"}, subdir.parent.as_uri())
    monkeypatch.setitem(vars(projects.KUBERNETES), "packages", packages)
    monkeypatch.setattr(projects, "KUBERNETES_URL", "http://127.0.0.1:9/{program}")
    return package


def test_a_conda_package_comes_before_a_build(fetch, package, tmp_path):
    fetch.main(["kubectl@1.34.3"])

    files = (tmp_path / "programs" / "kubernetes-v1.34.3").iterdir()
    assert {"kubectl": CONTENT} == {path.name: path.read_bytes() for path in files}


def test_a_missing_conda_index_is_requested_again_instead_of_a_build(fetch, package, monkeypatch, tmp_path):
    index = package.with_name("repodata.json")
    text = index.read_text()
    index.write_text("the server is busy")
    monkeypatch.setitem(vars(projects.KUBERNETES), "download", lambda *_arguments: False)
    monkeypatch.setattr(downloads.time, "sleep", lambda _seconds: index.write_text(text))

    fetch.main(["kubectl@1.34.3"])

    assert CONTENT == (tmp_path / "programs/kubernetes-v1.34.3/kubectl").read_bytes()


def test_a_conda_package_with_a_wrong_checksum_is_rejected(fetch, package):
    package.write_bytes(b"forged")

    with pytest.raises(AssetError, match="could not be downloaded with the sum"):
        fetch.main(["kubectl@1.34.3"])


def test_a_version_without_a_conda_package_is_built(fetch, package):
    with pytest.raises(pytest.fail.Exception, match="a build was started"):
        fetch.main(["kubectl@1.35.0"])


def test_kubernetes_assets_select_the_version_and_fill_the_cache(fetch, monkeypatch, tmp_path):
    script = "#!/bin/sh\necho Client Version: v1.35.1\n"
    (tmp_path / "kubectl").write_text(script)
    (tmp_path / "kubectl").chmod(0o755)
    monkeypatch.setenv("KUBERNETES_ASSETS", str(tmp_path))

    fetch.main(["kubectl@1.35.1"])

    assert script == (tmp_path / "programs" / "kubernetes-v1.35.1" / "kubectl").read_text()
    assert "v1.35.1" == fetch.asset_of("kubelet", tmp_path).version


def test_kubernetes_assets_override_the_cache_only_while_they_are_set(fetch, monkeypatch, tmp_path):
    serve(CONTENT)
    script = b"#!/bin/sh\necho v1.35.1-dirty\n"
    (tmp_path / "kubectl").write_bytes(script)
    (tmp_path / "kubectl").chmod(0o755)

    for directory, expected in (("", CONTENT), (str(tmp_path), script), ("", CONTENT)):
        monkeypatch.setenv("KUBERNETES_ASSETS", directory)
        fetch.main(["kubectl@1.35.1"])
        assert expected == (tmp_path / "programs" / "kubernetes-v1.35.1" / "kubectl").read_bytes()


def test_tools_to_compare_with_are_always_built(fetch, monkeypatch):
    built = []
    monkeypatch.setattr(
        projects, "build", lambda programs, _folder, _cache, _prepare, command: built.append(command(*programs))
    )

    fetch.main(["kube-score"])

    assert [["-ldflags", "-s -w", "github.com/zegl/kube-score/cmd/kube-score"]] == built
    assert [] == Files.asked


def test_kubernetes_assets_come_first_and_the_cache_fills_the_gaps(fetch, monkeypatch, tmp_path, capsys):
    serve(CONTENT)
    given = tmp_path / "given"
    given.mkdir()
    (given / "etcd").write_text("#!/bin/sh\n")
    (given / "etcd").chmod(0o755)
    monkeypatch.setenv("KUBERNETES_ASSETS", str(given))

    fetch.main(["etcd", "kubectl"])

    expected = [str(given), str(tmp_path / "programs" / f"kubernetes-{fetch.KUBERNETES.version}")]
    assert expected == capsys.readouterr().out.splitlines()


def test_a_requested_etcd_version_has_its_own_directory(fetch, monkeypatch, tmp_path, capsys):
    given = tmp_path / "given"
    given.mkdir()
    (given / "etcd").write_text("#!/bin/sh\n")
    (given / "etcd").chmod(0o755)
    monkeypatch.setenv("KUBERNETES_ASSETS", str(given))
    packed = tmp_path / "etcd.tar.gz"
    name = f"etcd-v3.5.33-linux-{downloads.arch()}"
    with tarfile.open(packed, "w:gz") as archive:
        for program in ("etcd", "etcdctl"):
            archive.add(given / "etcd", f"{name}/{program}")
    sums = f"{hashlib.sha256(packed.read_bytes()).hexdigest()}  {name}.tar.gz\n"
    Files.files = {"/SHA256SUMS": sums.encode(), f"/{name}.tar.gz": packed.read_bytes()}

    fetch.main(["etcd", "etcd@3.5.33", "etcdctl@3.5.33"])

    folder = tmp_path / "programs" / "etcd-v3.5.33"
    assert [str(given), str(folder)] == capsys.readouterr().out.splitlines()
    assert ["etcd", "etcdctl"] == sorted(path.name for path in folder.iterdir())


@pytest.mark.parametrize("word", ["etcd@3.5", "etcd@latest", "kubectl@1.37", "etcd@"])
def test_a_malformed_version_is_rejected(fetch, word, capsys):
    with pytest.raises(SystemExit):
        fetch.main([word])

    assert f"no such program: {word}" in capsys.readouterr().err


def test_kubernetes_assets_must_be_a_directory(fetch, monkeypatch):
    monkeypatch.setenv("KUBERNETES_ASSETS", "/nowhere")

    with pytest.raises(AssetError, match="KUBERNETES_ASSETS: no such directory: /nowhere"):
        fetch.main(["kubectl"])


def test_the_programs_are_built_with_the_version_they_report(fetch):
    flags = (
        "-s -w -X k8s.io/component-base/version.gitVersion=v1.37.2 -X k8s.io/component-base/version.gitMajor=1 "
        "-X k8s.io/component-base/version.gitMinor=37 -X k8s.io/client-go/pkg/version.gitVersion=v1.37.2"
    )

    assert ["-ldflags", flags, "k8s.io/kubernetes/cmd/kubelet"] == projects.kubernetes_command("v1.37.2", "kubelet")


def test_the_version_of_a_group_selects_kubernetes_and_its_coredns(fetch, tmp_path):
    found = {word: fetch.asset_of(word, tmp_path) for word in fetch.members("cluster@1.36.3")}
    versions = {
        asset.program: asset.version for asset in (*found.values(), *fetch.programs_of_images("v1.36.3", tmp_path))
    }

    assert {"kubeadm", "kubelet", "kubectl", "kube-apiserver", "kube-proxy", "images"} <= {
        program for program, version in versions.items() if version == "v1.36.3"
    }
    assert ("v1.14.2", fetch.OWNERS["etcd"].version) == (versions["coredns"], versions["etcd"])


def test_an_older_kubernetes_also_gets_the_pause_image_of_its_kubeadm():
    assert {"pause": "3.10.2", "pause-3.10.1": "3.10.1"} == images.pauses("v1.34.4")
    assert {"pause": "3.10.2"} == images.pauses("v1.36.3")


def test_a_kubernetes_version_with_unknown_images_is_rejected(fetch):
    with pytest.raises(AssetError, match=r"the lab cannot run Kubernetes v1\.28\.1 \(expected 1\.29 to 1\."):
        fetch.main(["images@1.28.1"])


def test_the_traefik_of_the_lab_has_the_name_that_the_collection_pins():
    assert [addons.TRAEFIK_IMAGE] == NAMED_ADDONS["traefik"].images


def test_the_traefik_of_the_lab_has_the_minor_version_of_that_name():
    assert projects.TRAEFIK.version.split(".")[:2] == addons.TRAEFIK_IMAGE.partition(":")[2].split(".")[:2]
