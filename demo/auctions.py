"""The demo's auctions: Mara leads in one and is outbid in another, and a third has no bid yet."""

from demo.shop import Shop

DAY_S = 86_400


def euros(amount: int) -> dict[str, object]:
    return {"amount": 100 * amount, "currency": "EUR"}


# By title: the terms, and the maxima in the order of the bids.
AUCTIONS: dict[str, tuple[dict[str, object], dict[str, int]]] = {
    "Briefmarkenalbum, Europa 1950 bis 1970": (
        {"duration_s": DAY_S}, {"jonas": 60, "greta": 72, "mara": 90}),
    "Forty jazz records, 1958 to 1975": (
        {"duration_s": 3 * DAY_S, "reserve": euros(150)}, {"mara": 100, "katrin": 120}),
    "Mirror frame without a mirror, gilded": (
        {"duration_s": 7 * DAY_S, "buy_now_price": euros(95)}, {}),
}


def start_auctions(shop: Shop) -> None:
    """Does nothing in a market whose owner has not turned auctions on."""
    if shop.send(None, "GET", "/v1/market").get("auctions") is None:
        return
    for title, (terms, maxima) in AUCTIONS.items():
        listing, seller = shop.listings[title]
        shop.send(seller, "PUT", f"/v1/listings/{listing}/auction", terms)
        seen = shop.send(seller, "GET", f"/v1/listings/{listing}")["version"]
        for bidder, maximum in maxima.items():
            shop.post(bidder, f"/v1/listings/{listing}/bids",
                      {"maximum": euros(maximum), "listing_version": seen})
