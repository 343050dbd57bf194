"""Three phones upload at once over TLS: by WebDAV, by Immich's protocol and with tus.

This measures photos a second and the device's memory. The peer is `kinfolio import` of the same files from the disk.
"""

import ssl
import time
from base64 import b64encode
from collections import deque
from contextlib import ExitStack
from http.client import HTTPSConnection
from pathlib import Path
from urllib.parse import quote, urlsplit

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import ANY_PORT, Device, Server
from bench.support.results import Json, Result, document, expect, keyed_table
from bench.support.settings import amount
from bench.support.timing import in_thread

UPLOADS_PER_PHONE = 2
MEBIBYTE = 1 << 20


def by_webdav(client: Client, name: str, content: bytes) -> None:
    client.request("PUT", f"/dav/Inbox/{quote(name)}", content).read()


def by_immich(client: Client, name: str, content: bytes) -> None:
    head = f'--b\r\ncontent-disposition: form-data; name="assetData"; filename="{name}"\r\n\r\n'
    form = head.encode() + content + b"\r\n--b--\r\n"
    client.request("POST", "/api/assets", form, {"content-type": "multipart/form-data; boundary=b"}).read()


def by_tus(client: Client, name: str, content: bytes) -> None:
    version = {"tus-resumable": "1.0.0"}
    about = {"upload-length": str(len(content)), "upload-metadata": f"filename {b64encode(name.encode()).decode()}"}
    created = client.request("POST", "uploads", headers=version | about)
    created.read()
    from_start = {"upload-offset": "0", "content-type": "application/offset+octet-stream"}
    client.request("PATCH", created.headers["location"], content, version | from_start).read()


PROTOCOLS = {"WebDAV": by_webdav, "Immich": by_immich, "tus": by_tus}


def measure(stack: ExitStack) -> Result:
    work = folders.temporary(stack, folders.ON_DISK)
    photos = work / "photos"
    peer = Device(work, "disk")
    peer.run("sample", "--count", amount("UPLOADS", 1500), "--to", photos)
    files = folders.files_below(photos)
    peer.init()
    from_disk_per_s = len(files) / peer.run_json("import", photos)["seconds"]

    device = Device(work, "phones")
    device.env["KINFOLIO_PHONES"] = ANY_PORT
    device.init()
    server = Server(stack, device)
    address = urlsplit(device.run_json("phones", "on")["addresses"][0]["url"]).netloc
    tls = ssl.create_default_context(cadata=server.api.download("/kinfolio-ca.crt").decode())
    idle_bytes = system.memory_bytes(server.pid, "VmRSS")
    connections = []
    for protocol in PROTOCOLS:
        token = device.run_json("phones", "add", protocol)["token"]
        for _ in range(UPLOADS_PER_PHONE):
            connections.append((protocol, Client(HTTPSConnection(address, context=tls), token)))

    waiting = deque(files)
    counts = dict.fromkeys(PROTOCOLS, 0)
    began = time.monotonic()
    uploads = [(protocol, in_thread(upload_all, protocol, client, waiting)) for protocol, client in connections]
    for protocol, upload in uploads:
        counts[protocol] += upload.result()
    took = time.monotonic() - began

    figures = {
        "phones": [{"protocol": protocol, "photos": count} for protocol, count in counts.items()],
        "megabytes": sum(file.stat().st_size for file in files) / 1e6,
        "seconds": took,
        "fromDisk": from_disk_per_s,
        "idle": idle_bytes / MEBIBYTE,
        "peak": system.memory_bytes(server.pid, "VmHWM") / MEBIBYTE,
    }
    expect("photos stored", device.run_json("status")["photos"], len(files))
    return Result(figures, markdown(figures, len(files)))


def upload_all(protocol: str, client: Client, waiting: deque[Path]) -> int:
    """Takes files until none is left, and returns how many it got."""
    count = 0
    while True:
        try:
            file = waiting.pop()
        except IndexError:
            return count
        PROTOCOLS[protocol](client, file.name, file.read_bytes())
        count += 1


def markdown(figures: Json, photos: int) -> str:
    per_s = photos / figures["seconds"]
    shares = ", ".join(f"{phone['photos']} by {phone['protocol']}" for phone in figures["phones"])
    row = {
        "photos/s": f"{per_s:.1f}",
        "MB/s": f"{figures['megabytes'] / figures['seconds']:.1f}",
        "import from the disk: photos/s": f"{figures['fromDisk']:.1f}",
        "the phones are": f"{per_s / figures['fromDisk']:.2f} ×",
        "memory before, MB": round(figures["idle"]),
        "at most, MB": round(figures["peak"]),
    }
    return document(
        "# Phones",
        f"{photos} generated photos ({figures['megabytes']:.0f} MB) from three phones at once, "
        f"{UPLOADS_PER_PHONE} at a time each, on {system.hardware()}: {shares}.",
        keyed_table([row]),
    )
