"""Starts auctions and bids in them. Amounts are cents."""

from harness.client import Response
from harness.story import Person, euros
from harness.waiting import wait_until

DAY_S = 86_400


def auction_path(listing: dict) -> str:
    return f"/v1/listings/{listing['id']}/auction"


def start_auction(seller: Person, starting_price: int = 1000, **terms: object) -> dict:
    """Returns the published listing."""
    draft = seller.draft(price=euros(starting_price))
    seller.api.put(auction_path(draft), {"duration_s": DAY_S} | terms).expect(200)
    return seller.publish(draft)


def try_to_bid(bidder: Person, listing: dict, maximum: int, **more: object) -> Response:
    """The bidder has just read the listing, unless `more` has another `listing_version`."""
    path = f"/v1/listings/{listing['id']}"
    seen = bidder.api.get(path).json.get("version", 0)
    return bidder.api.post(f"{path}/bids",
                           {"maximum": euros(maximum), "listing_version": seen} | more)


def bid(bidder: Person, listing: dict, maximum: int) -> dict:
    return try_to_bid(bidder, listing, maximum).expect(200)


def get_auction(reader: Person, listing: dict) -> dict:
    return reader.api.get(auction_path(listing)).expect(200)


def wait_for_auction(reader: Person, listing: dict, **expected: object) -> dict:
    """Returns the auction as soon as it has these values."""
    def matching() -> dict | None:
        auction = get_auction(reader, listing)
        return auction if auction | expected == auction else None

    return wait_until(matching, f"the auction has {expected}", 30,
                      show=lambda: get_auction(reader, listing))


def wait_for_mail(person: Person, kind: str) -> list[dict]:
    """Returns all mails of the person."""
    operator, path = person.market.operator(), f"/sandbox/outbox/mail?to={person.email}"
    wait_until(lambda: kind in [one["type"] for one in operator.get_all(path)], f"{kind} is mailed")
    return operator.get_all(path)


def wait_for_offer(winner: Person, item: dict) -> str:
    offer = wait_for_auction(winner, item, status="won")["offer_id"]
    wait_until(lambda: winner.api.get(f"/v1/offers/{offer}").status == 200, "the offer exists")
    return offer


def pay_for(winner: Person, item: dict) -> dict:
    """Returns the total."""
    wanted = {"offer_id": wait_for_offer(winner, item)}
    paid = winner.pay(winner.api.post_with_key("/v1/checkouts", wanted).expect(201))
    wait_for_auction(winner, item, status="sold")
    return paid["totals"]["total"]
