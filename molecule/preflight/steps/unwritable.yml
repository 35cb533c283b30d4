---
all:
  hosts:
    master-1: {hosts_path: /proc/version}
    node-1: {hosts_path: /run/hosts}
