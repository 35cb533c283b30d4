---
# A GitLab CI template: checks the manifests, and shows the findings in the merge request.
kubectl-gate:
  stage: test
  image: python:3.13-slim
  variables:
    # Arguments of kubectl-gate, separated by spaces.
    GATE_ARGS: --recursive --filename manifests
    # What pip installs: a URL, a wheel or a clone.
    GATE_PACKAGE: https://github.com/quorum-kube/quorum.kube/archive/v1.0.0.tar.gz
  script:
    - pip install --quiet --disable-pip-version-check "$GATE_PACKAGE"
    - kubectl-gate $GATE_ARGS --verbose --report gate.html --report gate.xml --report codequality=gate-quality.json
  artifacts:
    when: always
    paths: [gate.html]
    reports:
      junit: gate.xml
      codequality: gate-quality.json
