---
apiVersion: v1
kind: Pod
metadata: {name: greedy, namespace: default}
spec:
  nodeSelector: {disk: none-such}
  containers:
    - name: greedy
      image: quorum.invalid/web:1
      resources: {requests: {cpu: "64"}}
