---
bugfixes:
  - >-
    etcd, and all roles that run a service - if systemd does not answer ``systemctl show``, the task now fails. Before, it took a running service
    for a stopped one, and recorded new files as loaded although the service had not restarted.
  - >-
    maintenance - if systemd does not answer after a reboot, the run now fails instead of skipping the start of that service.
