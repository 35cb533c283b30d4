---
breaking_changes:
  - site - the only node of a cluster runs workloads, so an existing one loses its control plane taint. To keep the taint, set
    ``kube_control_plane_schedulable`` to false.
  - preflight - a host named ``localhost`` is an error, because the role hosts would map that name to the node's address. Rename the host.
minor_changes:
  - site - ``kube_ha_mode=none`` sets up no load balancer. The API endpoint is the address of a node, or any address or name that you
    manage. It is the default for one control plane node without ``kube_ha_*`` variables, and one more run adds a virtual IP and more
    control plane nodes.
  - site - refuses to move the API endpoint to keepalived on hosts whose unmanaged haproxy or keepalived serves the old one, even with
    ``kube_replace_unmanaged``. Use other hosts, or first move the endpoint to the address of a node.
  - maintenance - rejects the reboot of a host with a local connection before the drain, instead of after it.
bugfixes:
  - site - sets up the offline bundle before a change of the API endpoint, because new load balancers need its packages.
