"""advertise.py ADDRESS sends a router advertisement (RFC 4861, 4.2) to that host every two seconds."""

import socket
import struct
import sys
import time

ROUTER_ADVERTISEMENT, LIFETIME_SECONDS = 134, 60
ALL_NODES = ("ff02::1", 9, 0, socket.if_nametoindex("eth0"))

# A host accepts only a link-local source, which the kernel selects for a link-local destination.
with socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as link:
    link.connect(ALL_NODES)
    address, _port, _flow, interface = link.getsockname()

with socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as router:
    router.bind((address, 0, 0, interface))
    router.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_UNICAST_HOPS, 255)
    while True:
        router.sendto(
            struct.pack("!BBHBBHII", ROUTER_ADVERTISEMENT, 0, 0, 64, 0, LIFETIME_SECONDS, 0, 0), (sys.argv[1], 0)
        )
        time.sleep(2)
