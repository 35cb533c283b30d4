---
bugfixes:
  - >-
    upgrade - stop the static pods of a control plane node gracefully before its kubelet changes. The new kubelet killed
    them after the step had ended, which stalled requests and could fail the run with ``Forbidden``.
