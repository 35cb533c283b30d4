---
name: kubectl-gate
description: Predict what Kubernetes does with manifests, and annotate the pull request.
branding: {icon: check-circle, color: blue}

inputs:
  args:
    description: Arguments of kubectl-gate. Quote those that contain spaces. No shell evaluates them.
    default: --recursive --filename manifests
  policy:
    description: Path of the policy. It is taken from the target branch, so a pull request cannot weaken it.
    default: ""
  baseline:
    description: Path of the baseline. It is taken from the target branch.
    default: ""
  config:
    description: Path of the gate's configuration. It is taken from the target branch, and is empty if that has none.
    default: .kubectl-gate.yaml
  fail-on-warnings:
    description: Whether a warning fails the job, too.
    default: "false"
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
      uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version: "3.14", update-environment: false}

    - name: Install kubectl-gate
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      # With -I, Python does not import venv.py from the checked-out pull request.
      run: |
        "$PYTHON" -I -m venv "$RUNNER_TEMP/quorum-kube"
        install=("$RUNNER_TEMP/quorum-kube/bin/pip" install --quiet --disable-pip-version-check)
        "${install[@]}" --require-hashes --only-binary=:all: -r "$GITHUB_ACTION_PATH/.github/action-requirements.txt"
        "${install[@]}" --no-index --no-build-isolation "${GITHUB_ACTION_PATH}[cel]"

    - name: Check the manifests
      id: gate
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        BASELINE: ${{ inputs.baseline }}
        CONFIG: ${{ inputs.config }}
        FAIL_ON_WARNINGS: ${{ inputs.fail-on-warnings }}
        POLICY: ${{ inputs.policy }}
      run: |
        reports=$(mktemp -d "$RUNNER_TEMP/gate.XXXXXX")
        words=$(xargs printf '%s\n' <<<"$ARGS")
        args=()
        [ -z "$words" ] || while IFS= read -r word; do args+=("$word"); done <<<"$words"
        # For a pull request, GitHub checks out a merge whose first parent is the target branch.
        target=$GITHUB_SHA
        case $GITHUB_EVENT_NAME in
          pull_request | pull_request_review*) target=$GITHUB_SHA^1 ;;
          merge_group) target=$(jq -r .merge_group.base_sha "$GITHUB_EVENT_PATH") ;;
        esac
        if ! git cat-file -e "$target" 2>/dev/null; then
          echo "error: the checkout lacks the target branch (expected fetch-depth: 2 in actions/checkout)" >&2
          exit 2
        fi
        trusted=$(mktemp -d "$RUNNER_TEMP/target.XXXXXX")
        git show "$target:$CONFIG" >"$trusted/config" 2>/dev/null || true
        args+=(--config "$trusted/config")
        if [ -n "$POLICY" ]; then git show "$target:$POLICY" >"$trusted/policy"; args+=(--policy "$trusted/policy"); fi
        if [ -n "$BASELINE" ]; then git show "$target:$BASELINE" >"$trusted/baseline"; args+=(--baseline "$trusted/baseline"); fi
        case $FAIL_ON_WARNINGS in
          true) args+=(--fail-on-warnings) ;;
          false) ;;
          *) echo "error: fail-on-warnings: $FAIL_ON_WARNINGS (expected true or false)" >&2; exit 2 ;;
        esac
        code=0
        "$RUNNER_TEMP/quorum-kube/bin/kubectl-gate" "${args[@]}" --verbose \
          --report="$reports"/gate.{html,json,sarif} --report="github=$reports/annotations" || code=$?
        if [ -e "$reports/annotations" ]; then echo "reports=$reports" >>"$GITHUB_OUTPUT"; fi
        exit "$code"

    - name: Upload the findings to code scanning
      id: upload
      if: ${{ !cancelled() && steps.gate.outputs.reports && inputs.upload-sarif == 'true' }}
      continue-on-error: true
      uses: github/codeql-action/upload-sarif@536ab0cf61cdc964bbc218ac93b5274e7c297b2c  # v4.39.7
      with:
        sarif_file: ${{ steps.gate.outputs.reports }}/gate.sarif

    - name: Annotate the waivers, and all lines without code scanning
      if: ${{ !cancelled() && steps.gate.outputs.reports }}
      shell: bash
      env:
        REPORTS: ${{ steps.gate.outputs.reports }}
        UPLOAD: ${{ steps.upload.outcome }}
      run: |
        if [ "$UPLOAD" = success ]; then sed -n '/^::warning title=waived /p' "$REPORTS/annotations"; else cat "$REPORTS/annotations"; fi
