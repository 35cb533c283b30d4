---
# The add-on `traefik`, because upstream has only a chart. named.py adds the image, and what depends on the inventory.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: traefik
      # Otherwise the cluster's default level would warn about the hostPorts.
      labels: {pod-security.kubernetes.io/audit: privileged, pod-security.kubernetes.io/warn: privileged}

  - apiVersion: v1
    kind: ServiceAccount
    metadata: {name: traefik}

  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: traefik}
    rules:
      - {apiGroups: [""], resources: [nodes, secrets, services], verbs: [get, list, watch]}
      - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
      - {apiGroups: [networking.k8s.io], resources: [ingressclasses, ingresses], verbs: [get, list, watch]}
      - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}

  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: traefik}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: traefik}
    subjects: [{kind: ServiceAccount, name: traefik, namespace: traefik}]

  - apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata:
      name: traefik
      # With these, as in a chart, `kubectl gate why` gets from a class to the Service and the pods of its controller.
      labels: {app.kubernetes.io/instance: traefik, app.kubernetes.io/name: traefik}
    spec: {controller: traefik.io/ingress-controller}

  - apiVersion: v1
    kind: Service
    metadata:
      name: traefik
      labels: {app.kubernetes.io/instance: traefik, app.kubernetes.io/name: traefik}
    spec:
      selector: {app.kubernetes.io/name: traefik}
      ports:
        - {name: web, port: 80, targetPort: web}
        - {name: websecure, port: 443, targetPort: websecure}

  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: traefik
      labels: {app.kubernetes.io/name: traefik}
    spec:
      selector:
        matchLabels: {app.kubernetes.io/name: traefik}
      template:
        metadata:
          labels: {app.kubernetes.io/name: traefik}
        spec:
          serviceAccountName: traefik
          priorityClassName: system-cluster-critical
          # Traefik accepts requests for 20 s, and gives the open ones 10 s more.
          terminationGracePeriodSeconds: 40
          nodeSelector: {kubernetes.io/os: linux}
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: traefik
              args:
                - --entrypoints.web.address=:8000
                - --entrypoints.websecure.address=:8443
                - --entrypoints.websecure.http.tls=true
                # The default ends each upload after 60 s.
                - --entrypoints.web.transport.respondingtimeouts.readtimeout=30m
                - --entrypoints.websecure.transport.respondingtimeouts.readtimeout=30m
                # A pod that stops serves until MetalLB or a load balancer has turned to another node.
                - --entrypoints.web.transport.lifecycle.requestacceptgracetimeout=20s
                - --entrypoints.websecure.transport.lifecycle.requestacceptgracetimeout=20s
                - --providers.kubernetesingress=true
                # A site without a ready pod returns 503. Crawlers take the default, 404, for a deleted page.
                - --providers.kubernetesingress.allowemptyservices=true
                - --ping=true
                - --global.checknewversion=false
              # The error of a run can then quote why Traefik rejects a flag.
              terminationMessagePolicy: FallbackToLogsOnError
              ports:
                - {name: web, containerPort: 8000, hostPort: 80}
                - {name: websecure, containerPort: 8443, hostPort: 443}
                - {name: ping, containerPort: 8080}
              readinessProbe:
                httpGet: {path: /ping, port: ping}
                periodSeconds: 5
                timeoutSeconds: 3
              resources:
                requests: {cpu: 50m, memory: 64Mi}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                readOnlyRootFilesystem: true
