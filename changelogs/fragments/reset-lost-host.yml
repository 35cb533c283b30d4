---
bugfixes:
  - remove_node - the run now stops if a host becomes unreachable during its reset.
    It used to delete the Node of a host that could still have its keys and a running kubelet.
  - reset - a host that is down or fails no longer keeps the other hosts from their reset, as the plan says.
