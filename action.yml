---
name: kubectl-gate
description: Predict what Kubernetes does with manifests, and annotate the pull request.
branding: {icon: check-circle, color: blue}

inputs:
  args:
    description: Arguments of kubectl-gate. Quote those that contain spaces. No shell evaluates them.
    default: --recursive --filename manifests
  upload-sarif:
    description: Whether to send the findings to code scanning. If not, or if that fails, the job annotates the lines.
    default: "true"

outputs:
  reports:
    description: Directory with gate.html, gate.json and gate.sarif.
    value: ${{ steps.gate.outputs.reports }}

runs:
  using: composite
  steps:
    - name: Set up Python
      id: python
      uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1  # v6.3.0
      with: {python-version: "3.13", update-environment: false}

    - name: Install kubectl-gate
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      # With -I, Python does not import venv.py from the checked-out pull request.
      run: |
        "$PYTHON" -I -m venv "$RUNNER_TEMP/quorum-kube"
        install=("$RUNNER_TEMP/quorum-kube/bin/pip" install --quiet --disable-pip-version-check)
        "${install[@]}" --require-hashes --only-binary=:all: -r "$GITHUB_ACTION_PATH/.github/action-requirements.txt"
        "${install[@]}" --no-index --no-build-isolation "$GITHUB_ACTION_PATH"

    - name: Check the manifests
      id: gate
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
      run: |
        reports=$(mktemp -d "$RUNNER_TEMP/gate.XXXXXX")
        words=$(xargs printf '%s\n' <<<"$ARGS")
        args=()
        [ -z "$words" ] || while IFS= read -r word; do args+=("$word"); done <<<"$words"
        code=0
        "$RUNNER_TEMP/quorum-kube/bin/kubectl-gate" "${args[@]}" --verbose \
          --report="$reports"/gate.{html,json,sarif} --report="github=$reports/annotations" || code=$?
        if [ -e "$reports/annotations" ]; then echo "reports=$reports" >>"$GITHUB_OUTPUT"; fi
        exit "$code"

    - name: Upload the findings to code scanning
      id: upload
      if: ${{ !cancelled() && steps.gate.outputs.reports && inputs.upload-sarif == 'true' }}
      continue-on-error: true
      uses: github/codeql-action/upload-sarif@8aad20d150bbac5944a9f9d289da16a4b0d87c1e  # v4.36.2
      with:
        sarif_file: ${{ steps.gate.outputs.reports }}/gate.sarif

    - name: Annotate the lines without code scanning
      if: ${{ !cancelled() && steps.gate.outputs.reports && steps.upload.outcome != 'success' }}
      shell: bash
      env:
        REPORTS: ${{ steps.gate.outputs.reports }}
      run: cat "$REPORTS/annotations"
