# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields of ingresses, network policies, endpoints and Service IP ranges (from `make new-version`).

check.py explains the type codes. A status is any mapping, because the API server resets it on creation.
"""

from __future__ import annotations

FIELDS = {
    "Endpoint": (
        "addresses:[s conditions:EndpointConditions deprecatedTopology:{s hints:EndpointHints hostname:s nodeName:s "
        "targetRef:ObjectReference zone:s"
    ),
    "EndpointAddress": "hostname:s ip:s nodeName:s targetRef:ObjectReference",
    "EndpointConditions": "ready:b serving:b terminating:b",
    "EndpointHints": "forNodes:[ForNode forZones:[ForZone",
    "EndpointPort": "appProtocol:s name:s port:i protocol:s",
    "EndpointSlice": "addressType:s apiVersion:s endpoints:[Endpoint kind:s metadata:ObjectMeta ports:[EndpointPort",
    "EndpointSubset": "addresses:[EndpointAddress notReadyAddresses:[EndpointAddress ports:[EndpointPort",
    "Endpoints": "apiVersion:s kind:s metadata:ObjectMeta subsets:[EndpointSubset",
    "ForNode": "name:s",
    "ForZone": "name:s",
    "HTTPIngressPath": "backend:IngressBackend path:s pathType:s",
    "HTTPIngressRuleValue": "paths:[HTTPIngressPath",
    "IPAddress": "apiVersion:s kind:s metadata:ObjectMeta spec:IPAddressSpec",
    "IPAddressSpec": "parentRef:ParentReference",
    "IPBlock": "cidr:s except:[s",
    "Ingress": "apiVersion:s kind:s metadata:ObjectMeta spec:IngressSpec status:{j",
    "IngressBackend": "resource:TypedLocalObjectReference service:IngressServiceBackend",
    "IngressClass": "apiVersion:s kind:s metadata:ObjectMeta spec:IngressClassSpec",
    "IngressClassParametersReference": "apiGroup:s kind:s name:s namespace:s scope:s",
    "IngressClassSpec": "controller:s parameters:IngressClassParametersReference",
    "IngressRule": "host:s http:HTTPIngressRuleValue",
    "IngressServiceBackend": "name:s port:ServiceBackendPort",
    "IngressSpec": "defaultBackend:IngressBackend ingressClassName:s rules:[IngressRule tls:[IngressTLS",
    "IngressTLS": "hosts:[s secretName:s",
    "NetworkPolicy": "apiVersion:s kind:s metadata:ObjectMeta spec:NetworkPolicySpec",
    "NetworkPolicyEgressRule": "ports:[NetworkPolicyPort to:[NetworkPolicyPeer",
    "NetworkPolicyIngressRule": "from:[NetworkPolicyPeer ports:[NetworkPolicyPort",
    "NetworkPolicyPeer": "ipBlock:IPBlock namespaceSelector:LabelSelector podSelector:LabelSelector",
    "NetworkPolicyPort": "endPort:i port:x protocol:s",
    "NetworkPolicySpec": (
        "egress:[NetworkPolicyEgressRule ingress:[NetworkPolicyIngressRule podSelector:LabelSelector policyTypes:[s"
    ),
    "ParentReference": "group:s name:s namespace:s resource:s",
    "ServiceBackendPort": "name:s number:i",
    "ServiceCIDR": "apiVersion:s kind:s metadata:ObjectMeta spec:ServiceCIDRSpec status:{j",
    "ServiceCIDRSpec": "cidrs:[s",
}
