---
# A handler for the parts of site that the survey does not cover. It makes plays/verify.yml check the cluster again.
- name: Save that the run has changed the cluster
  ansible.builtin.group_by:
    key: __changed
  changed_when: false
  listen: the cluster has changed
