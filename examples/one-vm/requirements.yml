---
# The collection is not on Ansible Galaxy. Name your clone, or a tarball from `make dist` with type: file.
collections:
  - name: /YOUR_CLONE/quorum.kube
    type: dir
