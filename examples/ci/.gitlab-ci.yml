---
include:
  - local: kubectl-gate.gitlab-ci.yml

kubectl-gate:
  variables:
    GATE_ARGS: --recursive --filename manifests --namespace shop
    GATE_PACKAGE: ./YOUR_WHEEL.whl
