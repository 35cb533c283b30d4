---
breaking_changes:
  - >-
    gate - a node failure that is ``tight``, because the order of the pods decides, always has ``survives: false`` and
    the warning ``loss-not-survived``, and violates the policy requirement ``survive_node_loss``. Before, it
    passed if the names of the workloads were in a lucky order. Add capacity, or waive the finding.
minor_changes:
  - >-
    gate - the capacity table of ``--survive`` is much faster for clusters with spread constraints and affinity. In a
    large cluster, ``-v`` checks the removal of every node.
  - >-
    gate - a row of the capacity table groups the workloads by what happens to them, the worst first. The closing line
    describes the worst single failure, the last column is called ``removable?``, and the HTML page starts with the
    endangered nodes. The summary, and ``refusal`` in the JSON report, say why no further node can be removed.
  - gate - for a large cluster, the gate tries fewer fixes, so that it reports a rejected release sooner.
  - gate - ``kubectl gate`` shows its progress on a terminal when simulations take more than two seconds.
bugfixes:
  - >-
    gate - the capacity table no longer offers to remove nodes that a HorizontalPodAutoscaler needs for its
    ``maxReplicas``, and ``--drain-remove`` warns about them. Your user needs the permission to list
    HorizontalPodAutoscalers for that.
