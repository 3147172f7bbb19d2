"""Lets a crowd buy from one seller at the same moment, and prints the responses of each second.

docs/evaluate.md runs it against a sandbox. A buyer is a connection that sends one purchase, and
repeats it with the same idempotency key after a retryable error. An account cannot pay for one
listing twice at once, so 100 buyers are 10 new accounts that each buy 10 listings. They share one
network address, so the crowd needs raised rate limits and lifted safeguards.
"""

import argparse
import asyncio
import collections
import dataclasses
import json
import math
import resource
import sys
import time
import urllib.parse
from typing import Any

from demo.client import fresh_key

PRICE = {"amount": 900, "currency": "EUR"}
RETRY_SECONDS_MAX = 300
SIGN_UPS_AT_ONCE = 8  # all sign-ups are counted by one entity, which a slow disk holds up


class Failure(Exception):
    pass


@dataclasses.dataclass
class Response:
    status: int
    retry_after_s: int  # 0 without the header
    body: Any


class Connection:
    """An HTTP connection to a node. It is cheap enough for thousands, unlike a thread for each."""

    def __init__(self, shop: str, token: str, responses: list[Response]) -> None:
        self.shop = urllib.parse.urlsplit(shop)
        self.token = token
        self.responses = responses

    async def open(self) -> None:
        self.reader, self.writer = await asyncio.open_connection(self.shop.hostname, self.shop.port)

    async def send(self, method: str, path: str, body: object, key: str) -> Response:
        text = "" if body is None else json.dumps(body)
        authorization = f"Authorization: Bearer {self.token}\r\n" if self.token else ""
        self.writer.write(
            f"{method} {path} HTTP/1.1\r\nHost: {self.shop.netloc}\r\n"
            f"{authorization}Idempotency-Key: {key}\r\n"
            f"Content-Type: application/json\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())
        first, *lines = (await self.reader.readuntil(b"\r\n\r\n")).decode().strip().splitlines()
        headers = dict(line.lower().split(": ", 1) for line in lines)
        content = await self.reader.readexactly(int(headers["content-length"]))
        return Response(int(first.split()[1]), int(headers.get("retry-after", 0)),
                        json.loads(content))

    async def call(self, method: str, path: str, body: object = None) -> Any:
        """Returns the body of the successful response, and notes each response in `responses`."""
        key, deadline = fresh_key(), time.monotonic() + RETRY_SECONDS_MAX
        while time.monotonic() < deadline:
            try:
                response = await self.send(method, path, body, key)
            except (ConnectionError, asyncio.IncompleteReadError):  # a node closes idle connections
                self.writer.close()
                await self.open()
                continue
            self.responses.append(response)
            if response.status < 400:
                return response.body
            if not response.body["retryable"]:
                raise Failure(f"{method} {path} returned {response.status}: {response.body}")
            await asyncio.sleep(response.retry_after_s or 1)
        raise Failure(f"{method} {path} has not succeeded within {RETRY_SECONDS_MAX} s")


def describe(responses: list[Response]) -> str:
    """Returns a text such as "12 sold, 30 x 503 overloaded (Retry-After 1 to 3 s)"."""
    waits = collections.defaultdict(list)
    for one in responses:
        if one.status >= 400:
            waits[f"{one.status} {one.body['code']}"].append(one.retry_after_s)
    sold = sum(one.status < 400 for one in responses)
    text = f"{sold:4} sold"
    for error, seconds in sorted(waits.items()):
        text += f", {len(seconds):4} x {error}"
        if any(seconds):
            text += f" (Retry-After {min(seconds)} to {max(seconds)} s)"
    return text


async def sign_up(shop: str) -> str:
    """Returns the access token of a new account."""
    visitor = Connection(shop, "", responses=[])
    await visitor.open()
    session = await visitor.call("POST", "/v1/auth/signup", {
        "email": f"{fresh_key()}@crowd.example", "password": fresh_key(), "display_name": "Kim"})
    return session["access_token"]


async def publish(shop: str, seller_token: str, number: int, quantity: int) -> str:
    """Returns the id of a new listing."""
    seller = Connection(shop, seller_token, responses=[])
    await seller.open()
    listing = await seller.call("POST", "/v1/listings", {
        "title": f"Bicycle bell {number}", "description": "Loud.", "category": "bikes.city",
        "condition": "good", "price": PRICE, "quantity": quantity})
    await seller.call("POST", f"/v1/listings/{listing['id']}/publish", {})
    return listing["id"]


async def run_sale(shop: str, seller_token: str, count: int) -> None:
    side = math.ceil(math.sqrt(count))
    tokens: list[str] = []
    while len(tokens) < side:
        batch = min(SIGN_UPS_AT_ONCE, side - len(tokens))
        tokens += await asyncio.gather(*(sign_up(shop) for _ in range(batch)))
    listings = await asyncio.gather(*(publish(shop, seller_token, n, side) for n in range(side)))

    responses: list[Response] = []
    buyers = [Connection(shop, tokens[n % side], responses) for n in range(count)]
    for buyer in buyers:  # all connect first, so that their requests arrive together
        await buyer.open()
    purchase = {"quantity": 1,
                "complete": {"payment_method": "pm_card_visa", "expected_total": PRICE}}
    sale = asyncio.gather(*(
        buyer.call("POST", "/v1/checkouts", purchase | {"listing_id": listings[n // side]})
        for n, buyer in enumerate(buyers)))
    started_at = time.monotonic()
    while not sale.done():
        await asyncio.wait([sale], timeout=1)
        print(f"{time.monotonic() - started_at:3.0f} s: {describe(responses)}", flush=True)
        responses.clear()
    orders = {order for checkout in sale.result() for order in checkout["order_ids"]}
    print(f"{count} buyers have {len(orders)} orders.")


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m demo.crowd", description=__doc__)
    parser.add_argument("shop", help="a node's public listener, such as http://127.0.0.1:8081")
    parser.add_argument("seller_token", help="the access token of a seller")
    parser.add_argument("buyers", type=int, help="the size of the crowd")
    given = parser.parse_args()
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    try:
        asyncio.run(run_sale(given.shop, given.seller_token, given.buyers))
    except (Failure, OSError) as error:
        sys.exit(f"crowd: {error}")


if __name__ == "__main__":
    main()
