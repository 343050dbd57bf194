"""Asks for the IPv4 address of a `.local` name by multicast DNS, and prints the hosts that answer with their own."""

import socket
import struct
import sys

GROUP = ("224.0.0.251", 5353)

labels = sys.argv[1].encode().split(b".")
name = b"".join(bytes([len(label)]) + label for label in labels) + b"\0"
asking = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
asking.bind(("", GROUP[1]))
asking.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(GROUP[0]) + bytes(4))
asking.settimeout(1)
asking.sendto(struct.pack("!6H", 0, 0, 1, 0, 0, 0) + name + struct.pack("!2H", 1, 1), GROUP)
found = set()
try:
    while True:
        packet, (host, _) = asking.recvfrom(9000)
        if packet[2] & 0x80 and labels[0] in packet and b"\0\4" + socket.inet_aton(host) in packet:
            found.add(host)
except TimeoutError:
    print("\n".join(sorted(found)))
