#!/usr/bin/env bash
set -eu
ansible-playbook -i lb-1, -c local -e "ansible_python_interpreter=$PWD/liar.sh" play.yml "$@"
