"""An HTTP client for one thread. It keeps its connection, and waits for answers without a limit."""

import json
import select
import socket
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path
from urllib.parse import urlencode

from bench.support.results import Json


class Client:
    """A path without a leading slash is relative to Kinfolio's API."""

    def __init__(self, connection: HTTPConnection, token: str | None = None) -> None:
        self.connection = connection
        self.headers = {"authorization": f"Bearer {token}"} if token else {}

    def get(self, path: str, **query: object) -> Json:
        return json.loads(self.download(f"{path}?{urlencode(query)}" if query else path))

    def post(self, path: str, value: Json = None) -> Json:
        body = None if value is None else json.dumps(value).encode()
        return json.load(self.request("POST", path, body, {"content-type": "application/json"}))

    def download(self, path: str) -> bytes:
        return self.request("GET", path).read()

    def request(
        self, method: str, path: str, body: bytes | None = None, headers: dict[str, str] | None = None
    ) -> HTTPResponse:
        """The response must be read before the next request."""
        # An idle connection is readable only if the server has closed it.
        if self.connection.sock and select.select([self.connection.sock], [], [], 0)[0]:
            self.close()
        if not path.startswith("/"):
            path = f"/api/v1/{path}"
        self.connection.request(method, path, body, self.headers | (headers or {}))
        response = self.connection.getresponse()
        if response.status >= 300:
            raise OSError(f"{method} {path} answered {response.status}: {response.read().decode()}")
        return response

    def close(self) -> None:
        """The next request opens a new connection."""
        self.connection.close()


class UnixConnection(HTTPConnection):
    def __init__(self, path: Path) -> None:
        super().__init__("localhost")
        self.path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.connect(str(self.path))
