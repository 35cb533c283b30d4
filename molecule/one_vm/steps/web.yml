---
# A server and a client on each node, and Services of each family.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: dual-stack}
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: server, namespace: dual-stack}
    spec:
      selector: {matchLabels: {app: server}}
      template:
        metadata: {labels: {app: server}}
        spec: &pod
          automountServiceAccountToken: false
          terminationGracePeriodSeconds: 1
          containers: [{name: web, image: "quorum.invalid/web:1", imagePullPolicy: IfNotPresent}]
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: client, namespace: dual-stack}
    spec:
      selector: {matchLabels: {app: client}}
      template:
        metadata: {labels: {app: client}}
        spec: *pod
  - apiVersion: v1
    kind: Service
    metadata: {name: ipv4, namespace: dual-stack}
    spec:
      ipFamilies: [IPv4]
      selector: {app: server}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: ipv6, namespace: dual-stack}
    spec:
      ipFamilies: [IPv6]
      selector: {app: server}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: v1
    kind: Service
    metadata: {name: both, namespace: dual-stack}
    spec:
      type: NodePort
      ipFamilyPolicy: RequireDualStack
      selector: {app: server}
      ports: [{port: 80, targetPort: 8080, nodePort: 30081}]
  # kubeadm's Service kube-dns has only the primary family.
  - apiVersion: v1
    kind: Service
    metadata: {name: dual-stack-dns, namespace: kube-system}
    spec:
      ipFamilyPolicy: RequireDualStack
      selector: {k8s-app: kube-dns}
      ports: [{port: 53, protocol: UDP}]
