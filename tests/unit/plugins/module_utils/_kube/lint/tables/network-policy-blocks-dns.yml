---
- case: a default that denies all egress
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, policyTypes: [Egress]}
  expected:
    - severity: warning
      certainty: fragile
      object: NetworkPolicy default/web
      field: spec.egress
      message: 'unless another policy allows DNS, Pod web cannot resolve names: no egress rule allows UDP port 53'
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: port 53 defaults to TCP
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: NetworkPolicy default/web
      field: spec.egress
      message: 'unless another policy allows DNS, Pod web cannot resolve names: no egress rule allows UDP port 53'
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: the peer lacks a namespace selector
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress: [{to: [{podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}]
  expected:
    - severity: warning
      certainty: fragile
      object: NetworkPolicy default/web
      field: spec.egress
      message: >-
        unless another policy allows DNS, Pod web cannot resolve names: the rule for port 53 has no namespaceSelector,
        so it covers only namespace default
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: the DNS pods have other labels
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
          - to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: coredns}}}]
            ports: [{port: 53, protocol: UDP}]
  cluster:
    - {apiVersion: v1, kind: Namespace, metadata: {name: kube-system}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kube-dns, namespace: kube-system}
      spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: UDP}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
      spec: {containers: [{name: c, image: i}]}
  expected:
    - severity: warning
      certainty: fragile
      object: NetworkPolicy default/web
      field: spec.egress
      message: >-
        unless another policy allows DNS, Pod web cannot resolve names: the rule for port 53 selects pods with
        app=coredns, which the DNS pods do not have
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: the labels of kube-system are unknown
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress: [{to: [{namespaceSelector: {matchLabels: {name: kube-system}}}], ports: [{port: 53, protocol: UDP}]}]
  expected: []
- case: a policy of the cluster allows DNS
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, policyTypes: [Egress]}
  cluster:
    - {apiVersion: v1, kind: Namespace, metadata: {name: kube-system}}
    - apiVersion: v1
      kind: Service
      metadata: {name: kube-dns, namespace: kube-system}
      spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: UDP}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
      spec: {containers: [{name: c, image: i}]}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: dns}
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress: [{to: [{namespaceSelector: {}}], ports: [{port: 53, protocol: UDP}]}]
  expected: []
- case: a policy of the cluster blocks a new pod
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
  cluster:
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: own-namespace}
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: ''
      message: >-
        NetworkPolicy own-namespace of the cluster: unless another policy allows DNS, Pod web cannot resolve names: no
        egress rule allows the DNS pods
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: a pod that is isolated on purpose
  input:
    - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress]}
  expected:
    - severity: note
      certainty: fragile
      object: NetworkPolicy default/web
      field: spec.egress
      message: 'unless another policy allows DNS, Pod web cannot resolve names: no egress rule allows UDP port 53'
      fix: 'allow egress to UDP and TCP port 53 in the namespace with kubernetes.io/metadata.name: kube-system'
- case: the host network, and a policy for ingress
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i}], hostNetwork: true}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, policyTypes: [Egress]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {containers: [{name: c, image: i}]}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny, namespace: shop}
      spec: {podSelector: {}}
  expected: []
