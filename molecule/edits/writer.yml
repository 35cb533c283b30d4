---
# Each process writes its own ID to the volume. The image has no shell, so the pod uses that of its host.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: data
      labels: {pod-security.kubernetes.io/enforce: privileged}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: writer, namespace: data}
    spec:
      selector: {matchLabels: {app: writer}}
      template:
        metadata: {labels: {app: writer}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          terminationGracePeriodSeconds: 1
          containers:
            - name: writer
              image: quorum.invalid/web:1
              command:
                - /usr/bin/dash
                - -c
                - read id </proc/sys/kernel/random/uuid; while echo "$id" >>/data/ids; do /usr/bin/sleep 1; done
              securityContext: {runAsUser: 0}
              volumeMounts:
                - {name: data, mountPath: /data}
                - {name: usr, mountPath: /usr, readOnly: true}
                - {name: usr, mountPath: /lib, subPath: lib, readOnly: true}
                - {name: usr, mountPath: /lib64, subPath: lib64, readOnly: true}
          volumes:
            - {name: data, hostPath: {path: /srv/writer, type: DirectoryOrCreate}}
            - {name: usr, hostPath: {path: /usr}}
