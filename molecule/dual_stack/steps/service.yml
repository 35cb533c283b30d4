---
apiVersion: v1
kind: Service
metadata: {name: gated, namespace: dual-stack}
spec:
  ipFamilyPolicy: RequireDualStack
  ipFamilies: [IPv6, IPv4]
  selector: {app: server}
  ports: [{port: 80, targetPort: 8080}]
