"""An HTTP client with one persistent connection. It checks the headers that every response must
have."""

import email.utils
import http.client
import json
import select
import uuid
from dataclasses import dataclass

from harness.connections import HttpConnection
from harness.waiting import TIMEOUT_FACTOR, wait_until

# Functions that are called with every (address, method, path, response). document.py adds one that
# checks responses against the OpenAPI document.
observers = []
admin_addresses = set()  # node.py and cluster.py add those of their nodes


def fresh_key():
    return str(uuid.uuid4())


@dataclass
class Response:
    method: str
    path: str
    status: int
    fields: list  # headers as (name, value), in the order received
    body: bytes

    def field(self, name):
        for known, value in self.fields:
            if known.lower() == name.lower():
                return value
        return None

    @property
    def json(self):
        return json.loads(self.body)

    @property
    def etag(self):
        return self.field("ETag")

    @property
    def replayed(self):
        return self.field("Idempotent-Replayed") == "true"

    @property
    def time(self):
        """The node's time in seconds since 1970."""
        return email.utils.parsedate_to_datetime(self.field("Date")).timestamp()

    def is_problem(self, status, code):
        return self.status == status and bool(self.body) and self.json["code"] == code

    def expect(self, *statuses):
        """Checks the status and returns the JSON body."""
        assert self.status in statuses, f"{self}, expected {statuses}"
        return self.json if self.body else None

    def expect_problem(self, status, *codes):
        """Checks that the response is a problem with one of these codes, and returns it."""
        assert self.status == status, f"{self}, expected {status} {codes}"
        problem = self.json
        assert problem["code"] in codes, f"{self}, expected {status} {codes}"
        return problem

    def __str__(self):
        return f"{self.method} {self.path} -> {self.status} {self.body[:600]!r}"


def check_common(response):
    """Checks what all responses have in common."""
    assert response.field("Date"), f"no Date: {response}"
    assert response.field("Request-Id"), f"no Request-Id: {response}"
    if response.status == 204:
        assert response.field("Content-Length") is None, f"204 with a length: {response}"
    if response.status == 401:
        assert response.field("WWW-Authenticate"), f"401 without WWW-Authenticate: {response}"
    if response.status in (429, 503):
        assert int(response.field("Retry-After")) >= 1, f"no Retry-After: {response}"
    if response.status >= 400 and response.method != "HEAD":
        check_problem(response)


def check_problem(response):
    assert response.field("Content-Type") == "application/problem+json", f"no problem: {response}"
    problem = response.json
    assert problem["status"] == response.status, response
    assert problem["type"] == f"/problems/{problem['code']}", response
    assert problem["title"] and isinstance(problem["retryable"], bool), response
    assert problem["request_id"] == response.field("Request-Id"), response
    assert problem["instance"] == f"urn:resalehub:request:{problem['request_id']}", response
    if response.status >= 500:
        assert problem["effect"] in ("none", "unknown"), response


class Client:
    """Sends requests to one listener, with `token` as access token if given. Not thread-safe."""

    authenticator = None  # of codes.py; with one, the client proves its second factor when asked

    def __init__(self, address, token=None, seconds=30):
        self.address = address
        self.token = token
        self.connection = HttpConnection(address, timeout=seconds * TIMEOUT_FACTOR)

    def call(self, method, path, body=None, key=None, if_match=None, headers=None):
        """Sends a request. `body` is sent as JSON, or unchanged if it is bytes."""
        fields = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        if body is not None:
            fields["Content-Type"] = "application/json"
            if not isinstance(body, bytes):
                body = json.dumps(body).encode()
        if key is not None:
            fields["Idempotency-Key"] = key
        if if_match is not None:
            fields["If-Match"] = if_match
        fields |= headers or {}
        response = self.checked_exchange(method, path, body, fields)
        if self.authenticator and response.is_problem(403, "second_factor_required"):
            self.authenticator.prove(self, response.time)
            return self.checked_exchange(method, path, body, fields)
        return response

    def checked_exchange(self, method, path, body, fields):
        response = self.exchange(method, path, body, fields)
        check_common(response)
        for observe in observers:
            observe(self.address, method, path, response)
        return response

    def is_temporary(self, problem):
        """A request is repeated if a leader had not committed it when it stepped down, as leaders
        do while a new cluster spreads them. A partition without a leader still gives 503."""
        return problem.get("detail") == "the leadership of this partition moved"

    def exchange(self, method, path, body, fields):
        def attempt():
            response = self.exchange_once(method, path, body, fields)
            has_problem = response.status == 503 and response.body
            return None if has_problem and self.is_temporary(response.json) else [response]

        # The first attempt is outside the time limit: it may wait long for a paused node.
        return (attempt() or wait_until(attempt, f"{method} {path} finds a leader", pause=0.1))[0]

    def exchange_once(self, method, path, body, fields):
        self.close_dead_connection()
        try:
            self.connection.request(method, path, body, fields)
            response = self.connection.getresponse()
            content = response.read()
        except (OSError, http.client.HTTPException):
            self.connection.close()
            raise
        return Response(method, path, response.status, response.getheaders(), content)

    def close_dead_connection(self):
        """Reconnects if the node has closed the idle connection."""
        socket = self.connection.sock
        if socket is None:
            return
        readable = select.poll()  # select() refuses descriptors above 1023
        readable.register(socket, select.POLLIN)
        if readable.poll(0):
            self.connection.close()

    def get(self, path, **more):
        return self.call("GET", path, **more)

    def head(self, path, **more):
        return self.call("HEAD", path, **more)

    def post(self, path, body=None, **more):
        return self.call("POST", path, body, **more)

    def post_with_key(self, path, body=None, **more):
        """Sends a POST with a new Idempotency-Key."""
        return self.call("POST", path, body, **({"key": fresh_key()} | more))

    def patch(self, path, body=None, **more):
        return self.call("PATCH", path, body, **more)

    def put(self, path, body=None, **more):
        return self.call("PUT", path, body, **more)

    def delete(self, path, **more):
        return self.call("DELETE", path, **more)

    def get_all(self, path, limit=100):
        """Returns the items of all pages of a list."""
        separator = "&" if "?" in path else "?"
        items, cursor = [], ""
        while True:
            page = self.get(f"{path}{separator}limit={limit}{cursor}").expect(200)
            items += page["data"]
            if not page["page"]["has_more"]:
                return items
            cursor = f"&cursor={page['page']['next_cursor']}"

    def close(self):
        self.connection.close()


class RetryingClient(Client):
    """Repeats a request, with the same key, while its partition changes leader."""

    def is_temporary(self, problem):
        return problem["code"] == "shard_unavailable"
