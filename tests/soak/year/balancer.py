"""The way from all clients to the nodes."""

import contextlib
import http.client
import random
import threading
import time

from harness.client import Client

PATIENCE_S = 120  # of a client, for all attempts of one request


class MarketIsDown(ConnectionError):
    """No node runs. An earlier attempt of the request may have taken effect."""


class Balancer:
    """Sends each attempt to a random running node, without asking whether that node is well. Any
    thread may use it."""

    def __init__(self):
        self.addresses = []
        self.threads = threading.local()
        self.waits_s = []  # of each request, over all its attempts
        self.refusals = 0  # responses with 503 `overloaded`
        self.server_errors = []

    def choose(self):
        addresses = list(self.addresses)
        if not addresses:
            raise MarketIsDown
        return random.choice(addresses)

    def exchange(self, method, path, body, fields):
        """Repeats the request as the manual asks of a client, and returns the final response."""
        began_at, response = time.monotonic(), None
        while time.monotonic() < began_at + PATIENCE_S:
            pause_s = 0.1
            if response := self.attempt(self.choose(), method, path, body, fields):
                if not self.is_temporary(response):
                    self.waits_s.append(time.monotonic() - began_at)
                    return response
                if response.json["code"] == "overloaded":
                    self.refusals += 1
                    pause_s = int(response.field("Retry-After")) * random.uniform(1, 2)
            time.sleep(pause_s)
        raise AssertionError(f"{method} {path} had no final response in {PATIENCE_S} s: {response}")

    def attempt(self, address, method, path, body, fields):
        clients = vars(self.threads)
        if address not in clients:
            clients[address] = Client(address, seconds=15)
        with contextlib.suppress(OSError, http.client.HTTPException):
            return clients[address].exchange_once(method, path, body, fields)
        return None

    def is_temporary(self, response):
        if response.status == 500:
            self.server_errors.append(str(response))
        return response.status >= 500 or (
            response.status == 409 and response.json["code"] == "idempotency_in_progress")
