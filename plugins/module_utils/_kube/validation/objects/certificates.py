# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a CertificateSigningRequest or ClusterTrustBundle (kubernetes 1.37 `pkg/apis/certificates/validation`)."""

from __future__ import annotations

import base64
import re
from functools import partial
from typing import Any

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed_strings, json_value
from ..metadata import validate_object_meta
from ..pod.signer_names import signed_bundle_name_errors, validate_signer_name
from ..schema.scalar_types import decode_bytes

_USAGES = (
    "any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,"
    "digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,"
    "key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping"
)
_PEM_TYPE = re.compile(r"^-----BEGIN (.*)-----\s*$(?=[^-]*^-----END \1-----)", re.MULTILINE)
_NOT_PARSED = "the gate does not parse the content of PEM blocks"


def validate_signing_request(context: ValidationContext, signing_request: Object) -> None:
    errors, spec = context.errors, signing_request.get("spec") or {}
    request = decode_bytes(spec.get("request"))
    if _PEM_TYPE.findall(request.decode("latin-1"))[:1] == ["CERTIFICATE REQUEST"]:
        errors.skip("spec.request", _NOT_PARSED)
    else:
        shown = None if spec.get("request") is None else base64.b64encode(request).decode()
        errors.invalid("spec.request", shown, "PEM block type must be CERTIFICATE REQUEST")
    errors.required_fields("spec", spec, "usages")
    usages, seen = indexed_strings(spec.get("usages"), "spec.usages"), set[Any]()
    for usage, path in usages:
        errors.enum(path, usage, _USAGES.split(","))
    for usage, path in usages:
        errors.distinct(path, json_value(usage), seen)
    signer = spec.get("signerName") or ""
    if signer == "kubernetes.io/legacy-unknown":
        errors.invalid("spec.signerName", signer, "the legacy signerName is not allowed via this API version")
    validate_signer_name(context, signer, "spec.signerName")
    detail = "may not specify a duration less than 600 seconds (10 minutes)"
    errors.at_least("spec.expirationSeconds", spec.get("expirationSeconds"), 600, detail)


def validate_trust_bundle(context: ValidationContext, bundle: Object) -> None:
    errors, spec, path = context.errors, bundle.get("spec") or {}, "spec.trustBundle"
    signer, types = spec.get("signerName") or "", _PEM_TYPE.findall(spec.get("trustBundle") or "")
    validate_object_meta(context, bundle, partial(signed_bundle_name_errors, signer=signer))
    if signer:
        validate_signer_name(context, signer, "spec.signerName")
    for index, block_type in enumerate(types):
        if block_type != "CERTIFICATE":
            errors.invalid(path, "<value omitted>", f"entry {index} has bad block type: {block_type}")
    if types:
        errors.skip(path, _NOT_PARSED)
    else:
        errors.invalid(path, "<value omitted>", "at least one trust anchor must be provided")
