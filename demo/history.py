"""Gives the demo its past: people join, list, buy, quarrel and get paid, day by day.

The node runs with a clock that this module moves, so deadlines, payouts and invoices follow by
themselves. No choice depends on the date, so every run has the same trade.
"""

import collections
import dataclasses
import functools
import random
from collections.abc import Callable
from typing import Any

from demo.client import Client, fresh_key
from demo.clock import Clock
from demo.shop import STREET, Shop

DAYS = 90
PRICE_MAX = 250  # euros
NAMES = """Amira Anton Ben Carla Dario Elif Emil Fatou Finn Hanna Ida Ilya Jana Kofi Lars Leila Lina
    Malik Marta Nils Nora Omar Paula Rafael Ronja Ruben Selin Theo Vera Yuki Zoe""".split()
REVIEWS = ("As described, and well packed.", "Quick and friendly.", "All good, thank you.",
           "A little more worn than I thought, but it works.")
Row = dict[str, Any]  # a line of listings.tsv


@dataclasses.dataclass
class Sale:
    buyer: str
    seller: str
    listing: str
    order: str
    pickup_code: str | None  # None for a parcel

    @property
    def path(self) -> str:
        return f"/v1/orders/{self.order}"


class History:
    def __init__(self, shop: Shop, admin: str, clock: Clock) -> None:
        self.shop = shop
        self.admin = admin
        self.operator = Client(admin)
        self.clock = clock
        self.chance = random.Random(1)
        self.day = 0
        self.agenda: dict[int, list[Callable[[], object]]] = collections.defaultdict(list)
        self.buyers: list[str] = []

    def after(self, days: int, step: Callable[..., object], *arguments: object) -> None:
        """Plans a step. One that would fall on today or later is left to the demo's user."""
        self.agenda[self.day + days].append(functools.partial(step, *arguments))

    def live(self, listings: list[Row]) -> None:
        """Publishes the listings over all days, in their order. Beside them, their like is sold."""
        models = [row for row in listings
                  if " " not in row["price"] and 0 < float(row["price"]) <= PRICE_MAX]
        sellers = sorted({row["seller"] for row in listings})
        for seller in sellers:
            self.open_payout_account(seller)
        for number, name in enumerate(NAMES):
            self.after(max(0, number * DAYS // len(NAMES) - 9), self.join, name)
        for number, row in enumerate(listings):
            self.after(number * DAYS // len(listings), self.shop.sell, row)
        # This dispute is still undecided today.
        self.after(DAYS - 5, lambda: self.buy(models[0], self.list_like(models[0]), self.quarrel))

        for day in range(DAYS):
            self.day = day
            self.clock.set_back(DAYS - day)
            busy = 2 + day // 20 + (2 if day % 7 >= 5 else 0)
            for _ in range(self.chance.randint(busy // 2, busy + 1)):
                self.after(0, self.offer, self.chance.choice(models))
            for step in self.agenda[day]:  # grows while it runs
                step()
            # The comparison posts the provider's fees.
            self.operator.call("POST", "/admin/books/compare", {}).expect(200)
        self.clock.set_back(0)
        for seller in sellers:
            self.read_notifications(seller)

    # -- people ------------------------------------------------------------------------------------

    def open_payout_account(self, seller: str) -> None:
        if seller not in self.shop.addresses:  # for the invoices
            name = self.shop.send(seller, "GET", "/v1/me")["display_name"]
            self.shop.send(seller, "PUT", "/v1/me/addresses/home", STREET | {"name": name})
        self.shop.post(seller, "/v1/me/seller/payout-account")
        self.shop.send(seller, "PUT", "/v1/sandbox/bank", {"behaviour": "pays"})

    def join(self, display_name: str) -> None:
        name = display_name.lower()
        self.shop.sign_up(name, display_name)
        self.shop.add_address(name, STREET | {"name": display_name})
        self.buyers.append(name)

    def read_notifications(self, person: str) -> None:
        newest = self.shop.send(person, "GET", "/v1/notifications?limit=1")["data"]
        for one in newest:
            self.shop.send(person, "PUT", "/v1/notifications/read", {"up_to": one["seq"]})

    # -- a sale ------------------------------------------------------------------------------------

    def choose_end(self) -> Callable[[Sale], None]:
        ends = {self.receive: 89, self.cancel: 4, self.reduce_price: 4, self.quarrel: 3}
        return self.chance.choices(list(ends), list(ends.values()))[0]

    def offer(self, model: Row) -> None:
        """Lists a thing like the model. It is sold soon, or late, or taken back."""
        days = self.chance.choice((0, 0, 0, 1, 1, 2, 3, 5, 9, 34))
        if self.day + days >= DAYS:
            days = 0  # the shop shall show each title once
        listing = self.list_like(model)
        if days == 9:
            self.after(days, self.shop.send, model["seller"], "DELETE", f"/v1/listings/{listing}")
        else:
            self.after(days, self.buy, model, listing, self.choose_end())

    def list_like(self, model: Row) -> str:
        price = f"{max(1, round(float(model['price']) * self.chance.uniform(0.7, 1.1)))}"
        row = model | {"price": price, "quantity": 1}
        return self.shop.publish(row, key=fresh_key())

    def buy(self, model: Row, listing: str, end: Callable[[Sale], None]) -> None:
        buyer = self.chance.choice(self.buyers)
        body = {"listing_id": listing, "quantity": 1, "address": self.shop.addresses[buyer]}
        checkout = self.shop.post(buyer, "/v1/checkouts", body, key=fresh_key())
        paid = self.shop.post(buyer, f"/v1/checkouts/{checkout['id']}/complete",
                              {"payment_method": "pm_sandbox_fees"}, key=fresh_key())
        order = self.shop.send(buyer, "GET", f"/v1/orders/{paid['order_ids'][0]}")
        end(Sale(buyer, model["seller"], listing, order["id"], order["fulfilment"]["pickup_code"]))

    def ship(self, sale: Sale) -> None:
        if sale.pickup_code:
            self.shop.post(sale.seller, f"{sale.path}/hand-over", {"code": sale.pickup_code})
        else:
            self.shop.post(sale.seller, f"{sale.path}/ship", {"carrier": "DHL"})

    def confirm(self, sale: Sale) -> None:
        self.shop.post(sale.buyer, f"{sale.path}/confirm-receipt", statuses=(200, 409))
        if self.chance.random() < 0.3:
            text = self.chance.choice(REVIEWS)
            review = {"rating": 4 if text == REVIEWS[-1] else 5, "text": text}
            self.shop.post(sale.buyer, f"{sale.path}/reviews", review, key=fresh_key())

    def receive(self, sale: Sale) -> None:
        self.after(1, self.ship, sale)
        self.after(3, self.confirm, sale)

    def cancel(self, sale: Sale) -> None:
        self.shop.post(sale.buyer, f"{sale.path}/cancel", {})
        self.shop.send(sale.seller, "DELETE", f"/v1/listings/{sale.listing}")

    def reduce_price(self, sale: Sale) -> None:
        def refund() -> None:
            total = self.shop.send(sale.seller, "GET", sale.path)["totals"]["items"]
            body = {"order_id": sale.order, "amount": total | {"amount": total["amount"] // 4}}
            self.shop.post(sale.seller, "/v1/refunds", body, key=fresh_key())

        self.receive(sale)
        self.after(4, refund)

    def quarrel(self, sale: Sale) -> None:
        def escalate() -> None:
            claim = {"reason": "damaged", "desired_outcome": "refund_full",
                     "description": "It has a crack that the listing does not mention."}
            opened = self.shop.post(sale.buyer, f"{sale.path}/disputes", claim, key=fresh_key())
            path = f"/disputes/{opened['id']}"
            self.shop.post(sale.seller, f"/v1{path}/messages",
                           {"text": "It was whole when it left my hands."})
            self.shop.post(sale.buyer, f"/v1{path}/escalate", {})
            self.after(3, decide, path)
            if self.day + 3 >= DAYS:
                ticket = {"subject": "The seller does not believe me", "text": "Can you help?",
                          "context": {"page": f"/orders/{sale.order}"}}
                self.shop.post(sale.buyer, "/v1/support-tickets", ticket, key=fresh_key())

        def decide(path: str) -> None:
            body = {"outcome": self.chance.choice(("refund_full", "release")), "final": True}
            self.operator.call("POST", f"/admin{path}/resolve", body, key=fresh_key()).expect(200)

        if sale.pickup_code:  # the hand-over counts as the receipt, which rules out a dispute
            self.reduce_price(sale)
        else:
            self.after(1, self.ship, sale)
            self.after(3, escalate)
