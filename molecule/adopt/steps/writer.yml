---
# On each node of the guide, a pod appends its start time to /srv/writer/starts. A second line is a restart, or a second writer.
# It needs the guide's runtime handler. No image of the lab has a shell, so the pod runs that of the node.
apiVersion: v1
kind: List
items:
  - apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata: {name: special}
    handler: special
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: writer, namespace: default}
    spec:
      selector: {matchLabels: {app: writer}}
      template:
        metadata: {labels: {app: writer}}
        spec:
          runtimeClassName: special
          nodeSelector: {example.com/disk: local}
          tolerations: [{operator: Exists}]
          terminationGracePeriodSeconds: 1
          containers:
            - name: writer
              image: registry.k8s.io/pause:3.10.2
              command: [/usr/bin/sh, -c, "date +%FT%T.%N >>/data/starts; exec sleep infinity"]
              volumeMounts:
                - {name: data, mountPath: /data}
                - {name: programs, mountPath: /usr, readOnly: true}
                - {name: libraries, mountPath: /lib, readOnly: true}
                - {name: loader, mountPath: /lib64, readOnly: true}
          volumes:
            - {name: data, hostPath: {path: /srv/writer, type: DirectoryOrCreate}}
            - {name: programs, hostPath: {path: /usr}}
            - {name: libraries, hostPath: {path: /usr/lib}}
            - {name: loader, hostPath: {path: /usr/lib64}}
