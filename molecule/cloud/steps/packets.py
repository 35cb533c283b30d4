"""Sends VXLAN packets that contain a datagram for a pod, or prints the datagrams that arrive in that pod.

packets.py send TEXT MAC POD TARGET:PORT…
packets.py receive                           ends at the text "node", or after two minutes
packets.py steal NODE                        sends from the tunnel's port to all ephemeral ones; fails at a reply
"""

import pathlib
import select
import socket
import struct
import sys
import time

PORT, VNI = 9999, 117


def packet(text, mac, pod):
    source = socket.inet_aton(pod)[:2] + b"\xfe\x09"
    header = struct.pack("!BBHHHBBH4s4s", 0x45, 0, 28 + len(text), 0, 0, 64, 17, 0, source, socket.inet_aton(pod))
    total = sum(struct.unpack("!10H", header))
    header = header[:10] + struct.pack("!H", ~(total % 0xFFFF) & 0xFFFF) + header[12:]
    frame = bytes.fromhex(mac.replace(":", "")) + b"\x02\0\0\0\0\x01\x08\x00"
    return struct.pack("!II", 1 << 27, VNI << 8) + frame + header + struct.pack("!4H", 1, PORT, 8 + len(text), 0) + text


def send(text, mac, pod, *targets):
    for target in targets * 3:
        address, port = target.rsplit(":", 1)
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sender:
            sender.sendto(packet(text.encode(), mac, pod), (address, int(port)))


def receive():
    with socket.socket(type=socket.SOCK_DGRAM) as receiver:
        receiver.bind(("", PORT))
        receiver.settimeout(120)
        text = "ready"
        while print(text) or text != "node":
            text = receiver.recv(100).decode()


def steal(node):
    flag, end = pathlib.Path("/run/stealing"), time.monotonic() + 120
    with socket.socket(type=socket.SOCK_DGRAM) as thief:
        thief.bind(("", 4789))
        for port in range(32768, 61000):
            thief.sendto(b"", (node, port))
        flag.touch()
        while flag.exists() and time.monotonic() < end:
            if select.select([thief], [], [], 0.2)[0]:
                sys.exit("a pod has received a packet of the tunnel")


{"send": send, "steal": steal, "receive": receive}[sys.argv[1]](*sys.argv[2:])
