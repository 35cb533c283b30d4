---
# A site as a chart for ingress-nginx has it. No password matches the login.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Secret
    metadata: {name: admin}
    stringData: {auth: "admin:locked"}

  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: admin
      annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: admin}
    spec:
      ingressClassName: nginx
      rules:
        - host: admin.example.com
          http:
            paths:
              - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
