#!/bin/sh
# Prints what a renewal must change on a node: the served certificates and two processes.
for port in 2379 6443 10250; do
    python3 -c "import ssl, zlib; print($port, zlib.crc32(ssl.get_server_certificate(('localhost', $port)).encode()))" 2>/dev/null
done
pidof kube-controller-manager kube-scheduler | tr ' ' '\n'
