"""The demo with its history, on a temporary node that ends with this process."""

import contextlib
import os
from typing import Any
from urllib.parse import quote

from demo.client import Client, fresh_key
from demo.node import OPTIONS, stock_in_the_past
from demo.shop import Shop
from harness.node import TEST_OPTIONS, Node
from harness.waiting import wait_until

DEMO_OPTIONS = dict.fromkeys(TEST_OPTIONS) | OPTIONS  # None selects an option's default


class RunningDemo:
    def __init__(self, program: str) -> None:
        # The node would read these variables as options, and might then reach a real service.
        for name in [name for name in os.environ if name.startswith("RESALEHUB_")]:
            del os.environ[name]
        self.node = node = Node(DEMO_OPTIONS, program=program)
        stock_in_the_past(program, [f"--data-dir={node.data}", f"--http={node.http}",
                                    f"--admin={node.admin}", "--links.port=0"], node.data)
        node.start(seconds=60)
        self.shop = Shop(node.http)
        self.scene_cleanup = contextlib.ExitStack()  # is unwound after each picture

    def restart_with(self, options: dict[str, Any]) -> None:
        """The options stay for all later pictures."""
        self.node.stop()
        self.node.options |= options
        self.node.start(seconds=60)

    def send(self, person: str, method: str, path: str, body: object = None,
             headers: dict[str, str] | None = None) -> Any:
        if person not in self.shop.tokens:
            self.shop.sign_in(person)
        key = fresh_key() if method == "POST" else None
        # Unlike the demo, a scene fails at a rate limit: the wait can last many minutes.
        return Client(self.node.http).call(method, path, body, token=self.shop.tokens[person],
                                           key=key, headers=headers).expect(200, 201)

    def get(self, person: str, path: str) -> Any:
        return self.send(person, "GET", path)

    def post(self, person: str, path: str, body: object = None) -> Any:
        return self.send(person, "POST", path, body or {})

    def find_listing(self, words: str) -> str:
        """Returns the id of the best hit."""
        hits = wait_until(lambda: self.get("visitor", f"/v1/search?q={quote(words)}")["hits"],
                          f"the search finds {words}")
        return hits[0]["id"]

    def say(self, person: str, room: str, text: str) -> None:
        self.post(person, f"/v1/rooms/{room}/messages",
                  {"client_msg_id": fresh_key(), "text": text})
