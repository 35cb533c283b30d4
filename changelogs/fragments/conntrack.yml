---
bugfixes:
  - container_runtime - conntrack removes unanswered connections after 5 s. For two minutes, new connections to a Service could go to the pod of a dead node.
