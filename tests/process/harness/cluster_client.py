"""An HTTP client for a cluster whose nodes fail."""

import http.client
import json
import random

from harness.client import Client
from harness.waiting import wait_until


class ClusterClient:
    """Repeats each request at random nodes until one gives a final response."""

    def __init__(self, addresses, token=None):
        self.clients = [Client(address) for address in addresses]
        self.fields = {"Content-Type": "application/json"}
        if token:
            self.fields["Authorization"] = f"Bearer {token}"

    def call(self, method, path, body=None, key=None):
        fields = self.fields | ({"Idempotency-Key": key} if key else {})

        def attempt():
            for client in random.sample(self.clients, len(self.clients)):
                try:
                    response = client.exchange(
                        method, path, body and json.dumps(body).encode(), fields)
                except ConnectionRefusedError:
                    continue  # a pause would slow down every request while one node is dead
                except (OSError, http.client.HTTPException):
                    return None
                return response.status < 500 and response
            return None

        return wait_until(attempt, f"{method} {path} is answered", 60)
