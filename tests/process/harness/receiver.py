"""A web server on the loopback interface that receives webhooks."""

import dataclasses
import http.server
import json
import threading

from harness.waiting import wait_until


@dataclasses.dataclass
class Received:
    path: str
    headers: dict
    content: bytes

    @property
    def body(self):
        return self.content.decode()

    @property
    def event(self):
        return json.loads(self.body)


def respond_with(status, *fields, body=b""):
    """Returns a behaviour of a receiver: a function that gets the socket after the request."""
    head = [f"HTTP/1.1 {status} Status", f"Content-Length: {len(body)}", "Connection: close"]
    return lambda client: client.sendall("\r\n".join([*head, *fields, "", ""]).encode() + body)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        behaviour = self.server.behaviour
        self.server.received.append(Received(self.path, dict(self.headers), body))
        try:
            behaviour(self.connection)
        except OSError:
            pass  # the node has closed the connection

    do_GET = do_POST  # records a redirect that was followed


class Receiver(http.server.ThreadingHTTPServer):
    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.behaviour = respond_with(200, body=b"thanks")
        self.received = []
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def url(self, host="127.0.0.1"):
        return f"http://{host}:{self.server_port}/hook"

    def wait_for(self, count):
        """Waits for the request with this number, counted from 1, and returns it."""
        wait_until(lambda: len(self.received) >= count, f"{count} webhooks arrive")
        return self.received[count - 1]

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
