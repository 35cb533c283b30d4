---
# Stores one note on a volume: POST /cgi-bin/note writes it, and GET reads it. It has no authentication.
# After the first run, give its Ingress a certificate:
#   openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=notes.example.com \
#     -addext subjectAltName=DNS:notes.example.com -keyout notes.key -out notes.crt
#   kubectl create secret tls notes-tls --namespace=notes --cert=notes.crt --key=notes.key
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: notes
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 100Mi}

  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: notes
    data:
      note: |
        #!/bin/sh
        set -e
        if [ "$REQUEST_METHOD" = POST ]; then
            head -c "$((${CONTENT_LENGTH:-0} < 4096 ? ${CONTENT_LENGTH:-0} : 4096))" >"/data/note.$$"
            mv "/data/note.$$" /data/note
        fi
        printf 'Content-Type: text/plain\r\n\r\n'
        if [ -e /data/note ]; then cat /data/note; fi

  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: notes
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: notes}
      template:
        metadata:
          labels: {app: notes}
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
              command: [httpd, -f, -p, "8080", -h, /www]
              ports:
                - {name: http, containerPort: 8080}
              readinessProbe:
                httpGet: {path: /cgi-bin/note, port: http}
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
                - {name: script, mountPath: /www/cgi-bin}
                - {name: data, mountPath: /data}
          volumes:
            - name: script
              configMap: {name: notes, defaultMode: 365}  # 0555
            - name: data
              persistentVolumeClaim: {claimName: notes}

  - apiVersion: v1
    kind: Service
    metadata:
      name: notes
    spec:
      selector: {app: notes}
      ports:
        - {name: http, port: 80, targetPort: http}

  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: notes
    spec:
      tls:
        - {hosts: [notes.example.com], secretName: notes-tls}
      rules:
        - host: notes.example.com
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service: {name: notes, port: {name: http}}
