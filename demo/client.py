"""The demo's HTTP client."""

import dataclasses
import http.client
import json
import select
import uuid
from typing import Any

TIMEOUT_S = 120


class UnexpectedResponse(Exception):
    pass


def fresh_key() -> str:
    return str(uuid.uuid4())


@dataclasses.dataclass
class Response:
    request: str  # method and path
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    def expect(self, *statuses: int) -> Any:
        """Returns the JSON body, if there is one. Raises UnexpectedResponse for another status."""
        if self.status not in statuses:
            text = self.body[:600].decode(errors="replace")
            raise UnexpectedResponse(f"{self.request} returned {self.status}: {text}")
        return json.loads(self.body) if self.body else None


class Client:
    """Keeps one connection to a listener. Not thread-safe."""

    def __init__(self, address: str) -> None:
        self.connection = http.client.HTTPConnection(address, timeout=TIMEOUT_S)

    def call(self, method: str, path: str, body: object = None, *, token: str | None = None,
             key: str | None = None, headers: dict[str, str] | None = None) -> Response:
        """Sends `body` as JSON, or unchanged if it is bytes. `key` is the idempotency key."""
        fields = dict(headers or {})
        if token:
            fields["Authorization"] = f"Bearer {token}"
        if key:
            fields["Idempotency-Key"] = key
        if body is not None and not isinstance(body, bytes):
            fields["Content-Type"] = "application/json"
            body = json.dumps(body).encode()
        # An idle connection is readable only if the node has closed it.
        if self.connection.sock and select.select([self.connection.sock], [], [], 0)[0]:
            self.connection.close()
        self.connection.request(method, path, body, fields)
        response = self.connection.getresponse()
        return Response(f"{method} {path}", response.status, response.headers, response.read())
