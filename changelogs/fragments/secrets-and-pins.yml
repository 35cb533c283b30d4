---
security_fixes:
  - host_metrics - the playbooks send a host only the checksum of ``kube_metrics_token``. Replace the token if you do not trust every host.
  - host_metrics - slow clients without a token could silence port 10280. A request now has a deadline, and each client a limit of connections.
  - addons - a login in the URL of ``repo`` or ``chart`` is no longer on Helm's command line.
  - preflight - a local user could block or stop the test of the pod network. Its socket is now a file that only root can use.
minor_changes:
  - addons - ``checksum`` pins a remote chart or the objects of a kustomization. The example ``platform`` uses it.
  - The new page "After a compromise" says what to do after the loss of a host, the controller or the backup password.
