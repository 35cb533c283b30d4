# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the labels of a cloud machine say about its size. The gate has no catalog, so these are upper bounds.

Source: the well-known labels of Karpenter's providers for AWS and Azure (v1), and the naming rules of Amazon EC2.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from ...api.selectors import parse_int64
from ...resources.resource_names import CPU, EPHEMERAL_STORAGE, MEMORY

INSTANCE_TYPE = "node.kubernetes.io/instance-type"
AWS_DOMAINS = ("eks.amazonaws.com", "karpenter.k8s.aws")
LARGEST = {CPU: 1_920_000, MEMORY: 32 << 40, EPHEMERAL_STORAGE: 512 << 40, "pods": 737}
ACCELERATORS = (
    "amd.com/gpu",
    "aws.amazon.com/neuron",
    "aws.amazon.com/neuroncore",
    "habana.ai/gaudi",
    "nvidia.com/gpu",
)
NETWORK_RESOURCES = "vpc.amazonaws.com/"

_EC2_TYPE = re.compile(r"(?P<family>(?P<category>[a-z]+)(?P<generation>[0-9]+)[a-z0-9-]*)(\.(?P<size>[a-z0-9-]+))?")
_EC2_SIZE = re.compile(r"(?P<factor>[0-9]{0,3})xlarge|nano|micro|small|medium|large")
_GIB_PER_CPU = {"c": 3, "m": 4, "r": 8, "t": 4}  # None of these categories has accelerators.


def implied_labels(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels that follow from the instance type or family of an EC2 machine."""
    match = _EC2_TYPE.fullmatch(labels.get(INSTANCE_TYPE) or _aws_label(labels, "family"))
    parts = {name: value for name, value in match.groupdict().items() if value} if match else {}
    if cpus := _ec2_cpus(parts.get("size", "")):
        parts.update({"cpu": str(cpus)} if cpus > 2 else {})  # The smaller sizes have one or two.
    return {f"{domain}/instance-{name}": value for domain in AWS_DOMAINS for name, value in parts.items()}


def largest_allocatable(labels: Mapping[str, str]) -> dict[str, int]:
    """Return the most that a machine with these labels offers, in the scheduler's units."""
    labels = {**labels, **implied_labels(labels)}
    category = _aws_label(labels, "category")
    cpus = _ec2_cpus(_aws_label(labels, "size")) or _number(labels, "cpu")
    mebibytes = _number(labels, "memory") or cpus * _GIB_PER_CPU.get(category, 0) * 1024
    amounts = dict(LARGEST)
    # The kubelet reserves some of both, so a pod never gets a whole machine.
    amounts.update({CPU: cpus * 1000 - 1} if cpus else {})
    amounts.update({MEMORY: (mebibytes - 1) << 20} if mebibytes else {})
    gpus = _number(labels, "gpu-count") or LARGEST["pods"]
    return amounts if category in _GIB_PER_CPU else {**amounts, **dict.fromkeys(ACCELERATORS, gpus)}


def _aws_label(labels: Mapping[str, str], name: str) -> str:
    return next(filter(None, (labels.get(f"{domain}/instance-{name}") for domain in AWS_DOMAINS)), "")


def _number(labels: Mapping[str, str], name: str) -> int:
    return parse_int64(_aws_label(labels, name) or labels.get(f"karpenter.azure.com/sku-{name}", "")) or 0


def _ec2_cpus(size: str) -> int:
    match = _EC2_SIZE.fullmatch(size)
    return 0 if match is None else 2 if match["factor"] is None else 4 * int(match["factor"] or 1)
