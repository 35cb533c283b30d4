---
minor_changes:
  - The GitHub action, the GitLab template and the example of an execution environment use Python 3.15.
