---
# A web site on a volume, served over HTTPS. docs/guides/one-vm.md creates its Secret web-tls, and applies this file.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: web
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 100Mi}

  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      # The old pod stops before the new one uses the volume.
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          automountServiceAccountToken: false
          # As process 1, httpd ignores SIGTERM.
          terminationGracePeriodSeconds: 2
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            runAsGroup: 65534
            fsGroup: 65534
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: httpd
              image: docker.io/library/busybox:1.37.0
              command:
                - sh
                - -ec
                - |
                  test -e /www/index.html || echo "Hello from a volume" >/www/index.html
                  exec httpd -f -p 8080 -h /www
              ports:
                - {name: http, containerPort: 8080}
              readinessProbe:
                httpGet: {path: /, port: http}
                periodSeconds: 5
                timeoutSeconds: 3
              resources:
                requests: {cpu: 10m, memory: 32Mi}
                limits: {memory: 32Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: www, mountPath: /www}
          volumes:
            - name: www
              persistentVolumeClaim: {claimName: web}

  - apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: {app: web}
      ports:
        - {name: http, port: 80, targetPort: http}

  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
    spec:
      tls:
        - {hosts: [web.example.com], secretName: web-tls}
      rules:
        - host: web.example.com
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service: {name: web, port: {name: http}}
