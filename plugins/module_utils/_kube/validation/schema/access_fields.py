# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields of roles, certificates, admission control, flow control and API services (from `make new-version`).

check.py explains the type codes. A status is any mapping, because the API server resets it on creation.
"""

from __future__ import annotations

FIELDS = {
    "APIService": "apiVersion:s kind:s metadata:ObjectMeta spec:APIServiceSpec status:{j",
    "APIServiceReference": "name:s namespace:s port:i",
    "APIServiceSpec": (
        "caBundle:y group:s groupPriorityMinimum:i insecureSkipTLSVerify:b service:APIServiceReference version:s "
        "versionPriority:i"
    ),
    "AggregationRule": "clusterRoleSelectors:[LabelSelector",
    "ApplyConfiguration": "expression:s",
    "AuditAnnotation": "key:s valueExpression:s",
    "CertificateSigningRequest": "apiVersion:s kind:s metadata:ObjectMeta spec:CertificateSigningRequestSpec status:{j",
    "CertificateSigningRequestSpec": (
        "expirationSeconds:i extra:{[s groups:[s request:y signerName:s uid:s usages:[s username:s"
    ),
    "ClusterRole": "aggregationRule:AggregationRule apiVersion:s kind:s metadata:ObjectMeta rules:[PolicyRule",
    "ClusterRoleBinding": "apiVersion:s kind:s metadata:ObjectMeta roleRef:RoleRef subjects:[Subject",
    "ClusterTrustBundle": "apiVersion:s kind:s metadata:ObjectMeta spec:ClusterTrustBundleSpec",
    "ClusterTrustBundleSpec": "signerName:s trustBundle:s",
    "ExemptPriorityLevelConfiguration": "lendablePercent:i nominalConcurrencyShares:i",
    "FlowDistinguisherMethod": "type:s",
    "FlowSchema": "apiVersion:s kind:s metadata:ObjectMeta spec:FlowSchemaSpec status:{j",
    "FlowSchemaSpec": (
        "distinguisherMethod:FlowDistinguisherMethod matchingPrecedence:i "
        "priorityLevelConfiguration:PriorityLevelConfigurationReference rules:[PolicyRulesWithSubjects"
    ),
    "FlowSubject": "group:GroupSubject kind:s serviceAccount:ServiceAccountSubject user:UserSubject",
    "GroupSubject": "name:s",
    "JSONPatch": "expression:s",
    "LimitResponse": "queuing:QueuingConfiguration type:s",
    "LimitedPriorityLevelConfiguration": (
        "borrowingLimitPercent:i lendablePercent:i limitResponse:LimitResponse nominalConcurrencyShares:i"
    ),
    "MatchCondition": "expression:s name:s",
    "MatchResources": (
        "excludeResourceRules:[NamedRuleWithOperations matchPolicy:s namespaceSelector:LabelSelector "
        "objectSelector:LabelSelector resourceRules:[NamedRuleWithOperations"
    ),
    "MutatingAdmissionPolicy": "apiVersion:s kind:s metadata:ObjectMeta spec:MutatingAdmissionPolicySpec",
    "MutatingAdmissionPolicyBinding": "apiVersion:s kind:s metadata:ObjectMeta spec:MutatingAdmissionPolicyBindingSpec",
    "MutatingAdmissionPolicyBindingSpec": "matchResources:MatchResources paramRef:ParamRef policyName:s",
    "MutatingAdmissionPolicySpec": (
        "failurePolicy:s matchConditions:[MatchCondition matchConstraints:MatchResources mutations:[Mutation "
        "paramKind:ParamKind reinvocationPolicy:s variables:[Variable"
    ),
    "MutatingWebhook": (
        "admissionReviewVersions:[s clientConfig:WebhookClientConfig failurePolicy:s matchConditions:[MatchCondition "
        "matchPolicy:s name:s namespaceSelector:LabelSelector objectSelector:LabelSelector reinvocationPolicy:s "
        "rules:[RuleWithOperations sideEffects:s timeoutSeconds:i"
    ),
    "MutatingWebhookConfiguration": "apiVersion:s kind:s metadata:ObjectMeta webhooks:[MutatingWebhook",
    "Mutation": "applyConfiguration:ApplyConfiguration jsonPatch:JSONPatch patchType:s",
    "NamedRuleWithOperations": "apiGroups:[s apiVersions:[s operations:[s resourceNames:[s resources:[s scope:s",
    "NonResourcePolicyRule": "nonResourceURLs:[s verbs:[s",
    "ParamKind": "apiVersion:s kind:s",
    "ParamRef": "name:s namespace:s parameterNotFoundAction:s selector:LabelSelector",
    "PolicyRule": "apiGroups:[s nonResourceURLs:[s resourceNames:[s resources:[s verbs:[s",
    "PolicyRulesWithSubjects": (
        "nonResourceRules:[NonResourcePolicyRule resourceRules:[ResourcePolicyRule subjects:[FlowSubject"
    ),
    "PriorityLevelConfiguration": (
        "apiVersion:s kind:s metadata:ObjectMeta spec:PriorityLevelConfigurationSpec status:{j"
    ),
    "PriorityLevelConfigurationReference": "name:s",
    "PriorityLevelConfigurationSpec": (
        "exempt:ExemptPriorityLevelConfiguration limited:LimitedPriorityLevelConfiguration type:s"
    ),
    "QueuingConfiguration": "handSize:i queueLengthLimit:i queues:i",
    "ResourcePolicyRule": "apiGroups:[s clusterScope:b namespaces:[s resources:[s verbs:[s",
    "Role": "apiVersion:s kind:s metadata:ObjectMeta rules:[PolicyRule",
    "RoleBinding": "apiVersion:s kind:s metadata:ObjectMeta roleRef:RoleRef subjects:[Subject",
    "RoleRef": "apiGroup:s kind:s name:s",
    "RuleWithOperations": "apiGroups:[s apiVersions:[s operations:[s resources:[s scope:s",
    "ServiceAccount": (
        "apiVersion:s automountServiceAccountToken:b imagePullSecrets:[LocalObjectReference kind:s metadata:ObjectMeta "
        "secrets:[ObjectReference"
    ),
    "ServiceAccountSubject": "name:s namespace:s",
    "ServiceReference": "name:s namespace:s path:s port:i",
    "Subject": "apiGroup:s kind:s name:s namespace:s",
    "UserSubject": "name:s",
    "ValidatingAdmissionPolicy": "apiVersion:s kind:s metadata:ObjectMeta spec:ValidatingAdmissionPolicySpec status:{j",
    "ValidatingAdmissionPolicyBinding": (
        "apiVersion:s kind:s metadata:ObjectMeta spec:ValidatingAdmissionPolicyBindingSpec"
    ),
    "ValidatingAdmissionPolicyBindingSpec": (
        "matchResources:MatchResources paramRef:ParamRef policyName:s validationActions:[s"
    ),
    "ValidatingAdmissionPolicySpec": (
        "auditAnnotations:[AuditAnnotation failurePolicy:s matchConditions:[MatchCondition "
        "matchConstraints:MatchResources paramKind:ParamKind validations:[Validation variables:[Variable"
    ),
    "ValidatingWebhook": (
        "admissionReviewVersions:[s clientConfig:WebhookClientConfig failurePolicy:s matchConditions:[MatchCondition "
        "matchPolicy:s name:s namespaceSelector:LabelSelector objectSelector:LabelSelector rules:[RuleWithOperations "
        "sideEffects:s timeoutSeconds:i"
    ),
    "ValidatingWebhookConfiguration": "apiVersion:s kind:s metadata:ObjectMeta webhooks:[ValidatingWebhook",
    "Validation": "expression:s message:s messageExpression:s reason:s",
    "Variable": "expression:s name:s",
    "WebhookClientConfig": "caBundle:y service:ServiceReference url:s",
}
