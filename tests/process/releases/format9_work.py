"""Finishes the open work that tests/releases/stored_format9.py has left in a stored market."""

from typing import Any

from harness import auctions, imports
from harness.market import change_market
from harness.node import Node
from harness.payouts import wait_for
from harness.releases import ReturningPerson
from harness.story import Market, Person, euros

Json = dict[str, Any]


def repeat_refresh(work: Json, market: Market) -> None:
    refresh = work["refresh"]
    again = market.visitor().post("/v1/auth/refresh", {"refresh_token": refresh["used"]},
                                  key=refresh["key"]).expect(200)
    assert again["refresh_token"] == refresh["renewed"]


def update_stock(work: Json, seller: Person) -> None:
    imports.run_import(seller, "sku,title,category,condition,price\nT-1,Tyre,bikes,good,25\n",
                       "?mode=update")
    assert seller.get_listing({"id": work["listing_with_sku"]})["price"] == euros(2500)


def resume_stopped_order(work: Json, seller: Person, staff: Person) -> None:
    staff.api.post(f"/v1/admin/payments/{work['doubted_payment']}/dismiss-warning").expect(200)
    path = f"/v1/orders/{work['stopped_order']}"
    wait_for(lambda: bool(seller.api.get(path).expect(200)["timers"]), True)
    shipped = seller.api.post(f"{path}/ship", {"carrier": "DHL"}).expect(200)
    assert shipped["lines"][0]["sku"] == "T-1"


def correct_held_listing(work: Json, node: Node, newcomer: Person) -> None:
    safeguards = newcomer.market.operator().get("/admin/market").expect(200)["safeguards"]
    change_market(node, safeguards=safeguards | {"on": True})
    corrected = newcomer.edit({"id": work["held_listing"]}, description="Ask for more photos.")
    assert corrected["status"] == "published"
    change_market(node, safeguards=safeguards)


def continue_format_9(stored: Json, node: Node, seller: Person, is_restored: bool) -> None:
    """Continues the work that a market has from data format 9 on."""
    work, market = stored["format_9"], seller.market
    rival, staff = (ReturningPerson(market, stored["people"][one]) for one in ("other", "staff"))
    if not is_restored:  # a restore ends all sessions
        repeat_refresh(work, market)
    update_stock(work, seller)
    resume_stopped_order(work, seller, staff)
    # The buyer has lowered the maximum from 4,500.00 to 45.00.
    assert auctions.bid(rival, {"id": work["lowered_auction"]}, 9000)["price"] == euros(4600)
    correct_held_listing(work, node, ReturningPerson(market, stored["format_8"]["newcomer"]))
