---
minor_changes:
  - docs - new pages on requirements, architecture and troubleshooting, also in Chinese, and a comparison with kubespray, RKE2 and Talos.
