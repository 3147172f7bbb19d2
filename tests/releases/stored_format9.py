"""Adds the kinds of data of format 9 to the market of stored_format8.py. The compatibility test
finishes their open work with tests/process/releases/format9_work.py."""

from typing import Any

from harness import advertising, auctions, books, imports
from harness.client import fresh_key
from harness.market import change_market
from harness.payouts import wait_for
from harness.releases import ReturningPerson
from harness.story import Person, buy_at_any_total, euros
from harness.waiting import wait_until
from stored_format8 import EXTRA_PRICE, SAFEGUARDS, StoredFormat8
from stored_market import post

Json = dict[str, Any]

TERMS = {"ship_days": 9, "hold_days": 0, "first_sales_hold_days": 0, "payout_interval_days": 7,
         "payout_minimum": 500}
STOCK = "sku,title,category,condition,price,quantity\nT-1,Tyre,bikes,good,20,5\n"


class StoredFormat9:
    """`open_work` has what a test needs to continue."""

    def __init__(self, earlier: StoredFormat8) -> None:
        self.earlier, self.node, self.market = earlier, earlier.node, earlier.market
        self.seller, self.buyer, self.staff = earlier.seller, earlier.buyer, earlier.staff
        self.rival = earlier.stored.other
        self.open_work: Json = {}
        self.add_terms()
        tyre = self.add_stock_file()
        self.add_orders(tyre)
        self.add_auctions()
        self.add_passes()
        self.add_held_listing()
        self.add_keyed_refresh()
        post(self.staff.api, "/v1/admin/books/compare")

    def add_terms(self) -> None:
        """Staff make this change, so that the settings name who reports it."""
        settings = self.market.operator().get("/admin/market").expect(200)
        self.staff.api.put("/v1/admin/market", settings | {"terms": TERMS, "paid_clicks": True},
                           if_match=self.staff.api.get("/v1/market").etag).expect(200)

    def add_stock_file(self) -> Json:
        """Returns the imported listing."""
        imports.run_import(self.seller, STOCK, "?mode=add&status=published")
        [tyre] = wait_until(lambda: self.seller.api.get_all("/v1/me/listings?q=T-1"),
                            "the listing is found by its sku")
        advertising.wait_for_job(self.seller, post(
            self.seller.api, "/v1/me/listings/bulk-changes", action="reprice", ids=[tyre["id"]],
            percent=-10))
        self.open_work["listing_with_sku"] = tyre["id"]
        return tyre

    def report_at_provider(self, payer: Person, payment: str, action: str, **body: str) -> None:
        charge = payer.api.get(f"/v1/payments/{payment}").expect(200)["provider_ref"]
        post(self.market.operator(), f"/sandbox/payments/{charge}/{action}", **body)

    def add_orders(self, listing: Json) -> None:
        """One order pays two agreed prices and has a corrected tracking number. A fraud warning
        stops the other one."""
        first, second = (
            post(self.buyer.api, f"/v1/listings/{one['id']}/offers", amount=euros(1500))["id"]
            for one in (listing, self.seller.sell(title="Inner tube", price=euros(1800))))
        for offer in first, second:
            self.seller.accept({"id": offer})
        order = self.seller.ship(buy_at_any_total(
            self.buyer.api.post_with_key,
            {"offer_id": first, "other_offer_ids": [second]}).expect(201))
        post(self.seller.api, f"/v1/orders/{order['id']}/correct-tracking", carrier="UPS",
             tracking_number="1Z999")

        doubted = self.buyer.buy(listing)
        [stopped] = doubted["order_ids"]
        self.report_at_provider(self.buyer, doubted["payment_id"], "fraud-warning")
        wait_for(lambda: self.seller.api.get(f"/v1/orders/{stopped}").json.get("timers"), [])
        self.open_work |= {"stopped_order": stopped, "doubted_payment": doubted["payment_id"]}

    def add_auctions(self) -> None:
        lowered, ended = (auctions.start_auction(self.seller, duration_s=3 * auctions.DAY_S)
                          for _ in range(2))
        self.rival.api.put(f"/v1/me/wishlist/{lowered['id']}", {}).expect(201)
        for listing in lowered, ended:
            auctions.bid(self.rival, listing, 2000)
            auctions.bid(self.buyer, listing, 450_000)
        post(self.buyer.api, f"/v1/listings/{lowered['id']}/bids/lower", maximum=euros(4500))
        self.staff.api.delete(
            f"/v1/admin/listings/{ended['id']}/bidders/{self.buyer.id}").expect(200, 204)
        post(self.seller.api, f"{auctions.auction_path(ended)}/end", reason="item_damaged")
        self.open_work["lowered_auction"] = lowered["id"]

    def add_passes(self) -> None:
        """The seller withdraws from one pass, and a chargeback ends the next one."""
        def wait_until_revoked(extra: str) -> Json:
            path = f"/v1/extras/{extra}"
            wait_for(lambda: self.seller.api.get(path).json["status"], "revoked")
            books.verify(self.node.admin)
            return self.seller.api.get(path).expect(200)

        extras = self.market.operator().get("/admin/market").expect(200)["extras"]
        extras["prices"].append({"category": "home", "pass": EXTRA_PRICE,
                                 "listing_fee": EXTRA_PRICE})
        change_market(self.node, extras=extras)
        withdrawn = self.earlier.buy_extra("pass", category="home")
        self.seller.sell(title="Wall mount", category="home")
        post(self.seller.api, f"/v1/extras/{withdrawn}/withdrawal")
        wait_until_revoked(withdrawn)

        disputed = self.earlier.buy_extra("pass", category="home")
        payment = self.seller.api.get(f"/v1/extras/{disputed}").expect(200)["payment_id"]
        self.report_at_provider(self.seller, payment, "chargeback", status="needs_response")
        wait_until_revoked(disputed)
        # The market would ask the provider about an open chargeback during a test.
        self.report_at_provider(self.seller, payment, "chargeback", status="lost")

    def add_held_listing(self) -> None:
        """Turns the safeguards off again, like `StoredFormat8.add_safeguards`."""
        newcomer = ReturningPerson(self.market, self.earlier.open_work["newcomer"])
        newcomer.open_seller_account()
        change_market(self.node, safeguards=SAFEGUARDS | {"on": True})
        held = newcomer.sell(description="More photos at https://example.com/bicycle")
        assert held["status"] == "pending_review", held
        books.verify(self.node.admin)
        change_market(self.node, safeguards=SAFEGUARDS | {"on": False})
        self.open_work["held_listing"] = held["id"]

    def add_keyed_refresh(self) -> None:
        used, key = self.buyer.log_in()[0]["refresh_token"], fresh_key()
        renewed = self.market.visitor().post("/v1/auth/refresh", {"refresh_token": used},
                                             key=key).expect(200)
        self.open_work["refresh"] = {"used": used, "key": key, "renewed": renewed["refresh_token"]}
