---
apiVersion: v1
kind: Secret
metadata:
  name: "{{ .Values.auth.user }}"
stringData:
  password: "{{ .Values.auth.password }}"
