---
# Kills site at random tasks. It is slow, so run it manually: make scenario NAME=chaos
# QUORUM_KILLS sets the number of kills, and QUORUM_SEED repeats an earlier choice of tasks.
ansible:
  playbooks:
    prepare: ../site/prepare.yml
    converge: ../site/converge.yml
    verify: ../site/verify.yml
    side_effect: killed.yml
    cleanup: ../site/cleanup.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect killed.yml
    - verify
    - side_effect reset_after_kill.yml
    - cleanup
    - destroy
