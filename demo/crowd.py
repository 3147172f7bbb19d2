"""Lets a crowd buy from one listing at the same moment, and prints the responses of each second.

docs/evaluate.md runs it against a sandbox. The listing has one item for each buyer. A buyer is a
connection that sends one purchase, and repeats it with the same idempotency key after a retryable
error. All buyers share one account and one address, so a large crowd needs raised rate limits.
"""

import argparse
import asyncio
import collections
import dataclasses
import json
import resource
import sys
import time
import urllib.parse
from typing import Any

from demo.client import fresh_key

RETRY_SECONDS_MAX = 300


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
        self.writer.write(
            f"{method} {path} HTTP/1.1\r\nHost: {self.shop.netloc}\r\n"
            f"Authorization: Bearer {self.token}\r\nIdempotency-Key: {key}\r\n"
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


async def run_sale(shop: str, seller_token: str, buyer_token: str, count: int) -> None:
    seller = Connection(shop, seller_token, responses=[])
    await seller.open()
    listing = await seller.call("POST", "/v1/listings", {
        "title": "Bicycle bell", "description": "Loud.", "category": "bikes.city",
        "condition": "good", "price": {"amount": 900, "currency": "EUR"}, "quantity": count})
    await seller.call("POST", f"/v1/listings/{listing['id']}/publish", {})

    responses: list[Response] = []
    buyers = [Connection(shop, buyer_token, responses) for _ in range(count)]
    for buyer in buyers:  # all connect first, so that their requests arrive together
        await buyer.open()
    purchase = {"listing_id": listing["id"], "quantity": 1,
                "complete": {"payment_method": "pm_card_visa"}}
    sale = asyncio.gather(*(buyer.call("POST", "/v1/checkouts", purchase) for buyer in buyers))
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
    parser.add_argument("buyer_token", help="the access token that all buyers use")
    parser.add_argument("buyers", type=int, help="the size of the crowd")
    given = parser.parse_args()
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    try:
        asyncio.run(run_sale(given.shop, given.seller_token, given.buyer_token, given.buyers))
    except (Failure, OSError) as error:
        sys.exit(f"crowd: {error}")


if __name__ == "__main__":
    main()
