---
# A job with a logging sidecar. It has no requests, so it is evicted first.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nightly-report
  namespace: shop
spec:
  schedule: "30 2 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          initContainers:
            - name: log-shipper
              image: fluent/fluent-bit:4.1
              restartPolicy: Always
          containers:
            - name: report
              image: busybox:1.37
              command: [sh, -c, "date"]
