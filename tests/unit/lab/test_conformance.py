"""How `make conformance` counts results, and which images it provides."""

from __future__ import annotations

import importlib.util
import io
import json
import re
import tarfile
from pathlib import Path

from quorum_assets import e2e
from quorum_assets.archives import Image, write_variants

SPEC = importlib.util.spec_from_file_location("conformance", Path(__file__).parents[2] / "conformance" / "run.py")
run = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(run)


def report(path, **states):
    """Write the fields of ginkgo's types.SpecReport that matter."""
    specs = [
        {"LeafNodeType": "It", "ContainerHierarchyTexts": ["[sig]", ""], "LeafNodeText": text, "State": state}
        | ({} if state in ("passed", "skipped") else {"Failure": {"Message": f"{state}\n  here"}})
        for text, state in states.items()
    ]
    path.write_text(json.dumps([{"SpecReports": [{"LeafNodeType": "SynchronizedBeforeSuite"}, *specs]}]))
    return path


def test_a_test_has_the_result_of_the_last_run_that_finished_it(tmp_path):
    first = report(tmp_path / "1", a="failed", b="passed", c="timedout", d="interrupted", e="passed")
    second = report(tmp_path / "2", a="passed", b="skipped", c="interrupted", e="panicked")

    results = run.current_results([f"[sig] {text}" for text in "abcdef"], [first, second], "# note\n] f  =>  why\n")

    assert [
        ("passed", ""),
        ("passed", ""),
        ("failed", "timedout here"),
        ("not run", ""),
        ("failed", "panicked here"),
        ("excluded", "why"),
    ] == list(results.values())


def test_the_summary_counts_each_test_in_one_group():
    results = {
        "a [Conformance]": run.Result("passed"),
        "b [Serial] [Conformance]": run.Result("failed", "timeout"),
        "c [Conformance] [Serial]": run.Result("not run"),
        "[sig-network] Netpol d": run.Result("excluded", "no SCTP"),
        "[sig-network] [Feature:IPv6DualStack] e": run.Result("passed"),
    }

    assert [
        "failed: b [Serial] [Conformance]",
        "    timeout",
        "excluded: [sig-network] Netpol d",
        "    no SCTP",
        "",
        "tests                  passed failed excluded  not run",
        "conformance, parallel       1      0        0        0",
        "conformance, serial         0      1        0        1",
        "NetworkPolicy               0      0        1        0",
        "dual stack                  1      0        0        0",
    ] == run.summary(results).splitlines()


def test_the_focus_matches_only_the_selected_tests():
    names = ["a (b) [c]", "d", "d e", "a b c"]

    assert names[:2] == [name for name in names if re.search(run.exactly(names[:2]), f"{run.SUITE} {name}")]


def test_public_images_with_a_substitute_share_a_layer_and_differ_in_their_ids(tmp_path):
    known = [f"registry.k8s.io/e2e-test-images/agnhost:{tag}" for tag in ("1", "2")] + ["registry.k8s.io/etcd:3"]
    others = ["gcr.io/k8s-authenticated-test/agnhost:2.6", "registry.k8s.io/pause:3.10"]
    (tmp_path / "nnp").write_text("")
    image = Image("", [], {"nnp": tmp_path / "nnp"}, texts={"etc/group": "own"}, setuid=["nnp"])

    write_variants(image, e2e.variants(known + others), tmp_path / "images.tar")

    with tarfile.open(tmp_path / "images.tar") as archive:
        blobs = {entry.name.replace("blobs/sha256/", "sha256:"): archive.extractfile(entry).read() for entry in archive}
    entries = json.loads(blobs["index.json"])["manifests"]
    manifests = [json.loads(blobs[entry["digest"]]) for entry in entries]
    assert known == [entry["annotations"]["io.containerd.image.name"] for entry in entries]
    assert len(known) == len({manifest["config"]["digest"] for manifest in manifests})
    (digest,) = {manifest["layers"][0]["digest"] for manifest in manifests}
    with tarfile.open(fileobj=io.BytesIO(blobs[digest])) as layer:
        assert (0o4755, b"own") == (layer.getmember("nnp").mode, layer.extractfile("etc/group").read())
