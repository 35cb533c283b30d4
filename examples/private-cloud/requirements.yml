---
collections:
  - name: quorum.kube
    version: ">=1.0.0"
