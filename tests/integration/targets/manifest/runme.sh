#!/usr/bin/env bash
# Checks what a user sees with Ansible's default callback.
set -euo pipefail
output=$(ANSIBLE_STDOUT_CALLBACK=default ANSIBLE_FORCE_COLOR=false ansible-playbook play.yml "$@" 2>&1) || { echo "$output"; exit 1; }
echo "$output"

grep -q 'templates/slip.yml.j2 (rendered text)' <<<"$output"
[ "$(grep -c 'checks each item of this loop alone' <<<"$output")" = 1 ]
if grep -q correct-horse <<<"$output"; then exit 1; fi
