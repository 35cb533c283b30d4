---
# A GitLab CI template: checks the manifests, and shows the findings in the merge request.
kubectl-gate:
  stage: test
  image: python:3.13-slim
  variables:
    # Arguments of kubectl-gate, separated by spaces.
    GATE_ARGS: --recursive --filename manifests
    # What pip installs: the path or URL of a wheel, or of a clone.
    GATE_PACKAGE: ./YOUR_WHEEL.whl
  script:
    - pip install --quiet --disable-pip-version-check "$GATE_PACKAGE"
    - kubectl-gate $GATE_ARGS --verbose --report gate.html --report gate.xml --report codequality=gate-quality.json
  artifacts:
    when: always
    paths: [gate.html]
    reports:
      junit: gate.xml
      codequality: gate-quality.json
