# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags and files of encryption at rest, the audit log and Pod Security, and the CIS defaults of a new cluster.

docs/security.md gives the reasons. Flags and formats are those of Kubernetes 1.33 to 1.37.
"""

from __future__ import annotations

import base64
import json
import secrets
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._kube.validation.pod_security.default_level import EXEMPT_NAMESPACE
from .._kubeadm.node_defaults import with_flags
from .._kubeadm.paths import CA_CERT, PKI

Document = Mapping[str, Any]
Keys = Mapping[int, str]  # by version, in base64

# kubeadm mounts the parent into the API server and empties it in a reset, and a backup follows flags into it.
DIRECTORY = f"{PKI}/quorum-kube"
ENCRYPTION, AUDIT_LOG, POD_SECURITY = "encryption_at_rest", "audit_log", "pod_security"
FILES = {
    ENCRYPTION: f"{DIRECTORY}/encryption.yaml",
    AUDIT_LOG: f"{DIRECTORY}/audit-policy.yaml",
    POD_SECURITY: f"{DIRECTORY}/admission.yaml",
}
PRIVILEGED, BASELINE, RESTRICTED = "privileged", "baseline", "restricted"
NO_KEY = 0

_LOG_DIR = "/var/log/kube-audit"
_LOG_VOLUME = "quorum-kube-audit"
# If one of these has another value, the feature belongs to the user.
_PATH_FLAGS = {
    ENCRYPTION: {"encryption-provider-config": FILES[ENCRYPTION]},
    AUDIT_LOG: {"audit-policy-file": FILES[AUDIT_LOG], "audit-log-path": f"{_LOG_DIR}/audit.log"},
    POD_SECURITY: {"admission-control-config-file": FILES[POD_SECURITY]},
}
_AUDIT_FLAGS = {
    "audit-log-mode": "batch",  # A slow or full disk loses events instead of blocking requests.
    "audit-log-maxage": "30",
    "audit-log-maxbackup": "10",
    "audit-log-maxsize": "100",
    "audit-log-compress": "true",
}
_CIPHERS = [
    f"TLS_ECDHE_{key}_WITH_AES_{size}" for size in ("128_GCM_SHA256", "256_GCM_SHA384") for key in ("ECDSA", "RSA")
]
_CIS_FLAGS = {
    "apiServer": {
        "profiling": "false",
        "service-account-extend-token-expiration": "false",
        "tls-cipher-suites": ",".join(_CIPHERS),
    },
    "controllerManager": {"profiling": "false", "terminated-pod-gc-threshold": "1000"},
    "scheduler": {"profiling": "false"},
}
_VERIFY_KUBELETS = {"kubelet-certificate-authority": CA_CERT}
HARDENING_FLAGS = {*_VERIFY_KUBELETS, *_CIS_FLAGS["apiServer"]}
"""The flags of a new cluster that protect it, apart from those of the three features."""
_CIS_KUBELET = {"podPidsLimit": 16384, "tlsCipherSuites": _CIPHERS}

# The first rule that matches applies. No rule logs a body.
_AUDIT_RULES = [
    {"level": "None", "users": ["system:apiserver"]},
    {
        "level": "Metadata",
        "resources": [{"resources": ["secrets", "pods/attach", "pods/exec", "pods/portforward", "nodes/proxy"]}],
    },
    {"level": "None", "verbs": ["get", "head", "list", "watch"]},
    {
        "level": "None",
        "verbs": ["create", "patch", "update"],
        "resources": [
            {"resources": ["events", "nodes/status", "pods/status"]},
            {"group": "authentication.k8s.io"},
            {"group": "authorization.k8s.io"},
            {"group": "coordination.k8s.io"},
            {"group": "events.k8s.io"},
        ],
    },
    {"level": "Metadata"},
]


class Settings(NamedTuple):
    """What an API server runs with. None leaves a feature as it is."""

    read_keys: Optional[Sequence[int]]
    write_key: int
    audit_log: Optional[bool]
    pod_security: Optional[str]

    @property
    def features(self) -> dict[str, bool]:
        """Whether each managed feature needs its flags."""
        found = {
            ENCRYPTION: None if self.read_keys is None else bool(self.read_keys),
            AUDIT_LOG: self.audit_log,
            POD_SECURITY: None if self.pod_security is None else self.pod_security != PRIVILEGED,
        }
        return {feature: enabled for feature, enabled in found.items() if enabled is not None}


def new_key() -> str:
    """Return a random key for the provider secretbox."""
    return base64.b64encode(secrets.token_bytes(32)).decode()


def new_cluster_settings(requested: Document, cluster: Document) -> Settings:
    """Return the settings of a new cluster with this ClusterConfiguration."""
    own = user_features(configured_flags(cluster))
    key = requested.get("encryption_key_version", 1) if requested.get(ENCRYPTION, True) else NO_KEY
    return Settings(
        read_keys=None if ENCRYPTION in own else [key] if key else [],
        write_key=key,
        audit_log=None if AUDIT_LOG in own else requested.get(AUDIT_LOG, True),
        pod_security=None if POD_SECURITY in own else requested.get(POD_SECURITY, BASELINE),
    )


def with_cis_defaults(config: Sequence[Document]) -> list[dict[str, Any]]:
    """Return the documents of a kubeadm configuration with the flags and fields that they do not set."""
    documents = {document["kind"]: dict(document) for document in config}
    cluster, kubelet = documents["ClusterConfiguration"], documents.get("KubeletConfiguration")
    for component, flags in _CIS_FLAGS.items():
        cluster = with_flags(cluster, component, flags)
    if kubelet:
        kubelet = {**_CIS_KUBELET, "serverTLSBootstrap": "tlsCertFile" not in kubelet, **kubelet}
        cluster = with_flags(cluster, "apiServer", _VERIFY_KUBELETS if kubelet["serverTLSBootstrap"] else {})
        documents["KubeletConfiguration"] = kubelet
    return list({**documents, "ClusterConfiguration": cluster}.values())


def configured_flags(cluster: Document) -> dict[str, str]:
    """Return the extra flags of the API server in a ClusterConfiguration."""
    return {arg["name"]: arg.get("value", "") for arg in (cluster.get("apiServer") or {}).get("extraArgs") or []}


def user_features(flags: Mapping[str, str]) -> list[str]:
    """Return the features that these flags configure with other files."""
    return [
        name for name, paths in _PATH_FLAGS.items() if any(flags.get(key, paths[key]) != paths[key] for key in paths)
    ]


def enabled_features(flags: Mapping[str, str]) -> list[str]:
    """Return the features that these flags configure with the managed files."""
    return [name for name, paths in _PATH_FLAGS.items() if paths.items() <= flags.items()]


def cluster_with_features(cluster: Document, features: Mapping[str, bool]) -> dict[str, Any]:
    """Return the ClusterConfiguration with the flags and the volume of the features added or removed."""
    section = dict(cluster.get("apiServer") or {})
    added, removed = _flag_changes(configured_flags(cluster), features)
    args = [arg for arg in section.get("extraArgs") or [] if arg["name"] not in removed]
    section["extraArgs"] = args + [{"name": name, "value": value} for name, value in added.items()]
    volume = {"hostPath": _LOG_DIR, "mountPath": _LOG_DIR, "pathType": "DirectoryOrCreate"}
    section["extraVolumes"] = _with_log_volume(section.get("extraVolumes"), volume, features)
    return {**cluster, "apiServer": section}


def pod_flags(pod: Document) -> dict[str, str]:
    """Return the flags of a static pod. The value of a flag without `=` is empty."""
    container = pod["spec"]["containers"][0]
    words = [*container["command"], *container.get("args", ())]
    return dict(word[2:].partition("=")[::2] for word in words if word.startswith("--"))


def spec_with_features(pod: Document, features: Mapping[str, bool]) -> dict[str, Any]:
    """Return `containers` and `volumes` of the API server's pod, changed as kubeadm would. Manual changes stay."""
    container, *others = pod["spec"]["containers"]
    added, removed = _flag_changes(pod_flags(pod), features)
    command = [word for word in container["command"] if word[2:].partition("=")[0] not in removed]
    command += [f"--{name}={value}" for name, value in added.items()]
    mounts = _with_log_volume(container["volumeMounts"], {"mountPath": _LOG_DIR}, features)
    volume = {"hostPath": {"path": _LOG_DIR, "type": "DirectoryOrCreate"}}
    return {
        "containers": [{**container, "command": command, "volumeMounts": mounts}, *others],
        "volumes": _with_log_volume(pod["spec"]["volumes"], volume, features),
    }


def _flag_changes(flags: Mapping[str, str], features: Mapping[str, bool]) -> tuple[dict[str, str], set[str]]:
    """Return the flags to add and the names to remove. A flag with the user's value is in neither."""
    added, removed = {}, set()
    for feature, enabled in features.items():
        for name, value in {**_PATH_FLAGS[feature], **(_AUDIT_FLAGS if feature == AUDIT_LOG else {})}.items():
            if enabled and name not in flags:
                added[name] = value
            elif not enabled and flags.get(name) == value:
                removed.add(name)
    return added, removed


def _with_log_volume(entries: Optional[Sequence[Document]], fields: Document, features: Document) -> list[Document]:
    if AUDIT_LOG not in features:
        return list(entries or [])
    others = [entry for entry in entries or [] if entry["name"] != _LOG_VOLUME]
    return [*others, {"name": _LOG_VOLUME, **fields}] if features[AUDIT_LOG] else others


def files(settings: Settings, keys: Keys) -> dict[str, str]:
    """Return the text of the files that the settings need, by path."""
    texts = {
        ENCRYPTION: encryption_file({key: keys[key] for key in settings.read_keys or ()}, settings.write_key),
        AUDIT_LOG: _text("audit.k8s.io/v1", "Policy", omitStages=["RequestReceived"], rules=_AUDIT_RULES),
        POD_SECURITY: admission_file(settings.pod_security or PRIVILEGED),
    }
    return {FILES[feature]: texts[feature] for feature, enabled in settings.features.items() if enabled}


def edited_features(texts: Mapping[str, str]) -> list[str]:
    """Return the features whose file, among `texts` by path, has content that the role does not write."""
    written = {
        AUDIT_LOG: list(files(Settings(None, NO_KEY, True, None), {}).values()),
        POD_SECURITY: [admission_file(level) for level in (BASELINE, RESTRICTED)],
    }
    edited = [feature for feature in written if texts.get(FILES[feature], "") not in ("", *written[feature])]
    return edited + ([ENCRYPTION] if parse_encryption_file(texts.get(FILES[ENCRYPTION], "")) is None else [])


def encryption_file(keys: Keys, write_key: int) -> str:
    """Return an EncryptionConfiguration that reads plain text and all keys. Whatever comes first writes."""
    order = sorted(keys, key=lambda version: (version != write_key, -version))
    secretbox = {"secretbox": {"keys": [{"name": f"key{version}", "secret": keys[version]} for version in order]}}
    providers = [secretbox, {"identity": {}}] if write_key else [{"identity": {}}, secretbox]
    resources = [{"resources": ["secrets"], "providers": providers}]
    return _text("apiserver.config.k8s.io/v1", "EncryptionConfiguration", resources=resources)


def parse_encryption_file(text: str) -> Optional[tuple[dict[int, str], int]]:
    """Reverse `encryption_file`. Return None if the file was edited."""
    if not text:
        return {}, NO_KEY
    try:
        first, second = json.loads(text)["resources"][0]["providers"]
        keys = {int(key["name"][3:]): key["secret"] for key in {**first, **second}["secretbox"]["keys"]}
    except (ValueError, LookupError, TypeError):
        return None
    write_key = next(iter(keys), NO_KEY) if "secretbox" in first else NO_KEY
    return (keys, write_key) if encryption_file(keys, write_key) == text else None


def admission_file(level: str) -> str:
    """Return an AdmissionConfiguration with this level for the namespaces that have no label."""
    configuration = {
        "apiVersion": "pod-security.admission.config.k8s.io/v1",
        "kind": "PodSecurityConfiguration",
        # Without `warn`, the API accepts a Deployment silently, and rejects its pods later.
        "defaults": {"enforce": level, "warn": level},
        "exemptions": {"namespaces": [EXEMPT_NAMESPACE]},
    }
    plugins = [{"name": "PodSecurity", "configuration": configuration}]
    return _text("apiserver.config.k8s.io/v1", "AdmissionConfiguration", plugins=plugins)


def _text(api_version: str, kind: str, **fields: Any) -> str:
    return json.dumps({"apiVersion": api_version, "kind": kind, **fields}, indent=2) + "\n"
