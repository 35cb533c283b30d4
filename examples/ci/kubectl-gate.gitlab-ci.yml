---
# A GitLab CI template: checks the manifests, and shows the findings in the merge request.
kubectl-gate:
  stage: test
  image: python:3.14
  variables:
    # Arguments of kubectl-gate, separated by spaces. Without --fail-on-warnings, only errors fail the job.
    GATE_ARGS: --recursive --filename manifests --fail-on-warnings
    # What pip installs: the path or URL of a wheel, or of a clone. This path and the next ones are those of the target branch.
    GATE_PACKAGE: ./YOUR_WHEEL.whl
    GATE_POLICY: ""
    GATE_BASELINE: ""
    GATE_CONFIG: .kubectl-gate.yaml
  script:
    - |
      target=$(mktemp -d)
      git fetch --quiet --depth=1 origin "refs/heads/${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}"
      git archive FETCH_HEAD | tar -x -C "$target"
      touch "$target/$GATE_CONFIG"
    - (cd "$target" && pip install --quiet --disable-pip-version-check "$GATE_PACKAGE" 'quorum-kube[cel]')
    - >-
      kubectl-gate $GATE_ARGS --config "$target/$GATE_CONFIG"
      ${GATE_POLICY:+--policy "$target/$GATE_POLICY"} ${GATE_BASELINE:+--baseline "$target/$GATE_BASELINE"}
      --verbose --report gate.html --report gate.xml --report codequality=gate-quality.json
  artifacts:
    when: always
    paths: [gate.html]
    reports:
      junit: gate.xml
      codequality: gate-quality.json
