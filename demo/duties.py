"""The demo's part of the legal duties: sellers' tax data, and notices."""

from demo.shop import Shop

TAX_DATA = {"type": "individual", "birth_date": "1990-12-31", "street": "Marktplatz 1",
            "postal_code": "04109", "city": "Leipzig", "country": "DE",
            "tax_numbers": [{"country": "DE", "number": "86095742719"}]}  # a published example


def give_tax_data(shop: Shop, seller: str, full_name: str) -> None:
    first_name, _, name = full_name.partition(" ")
    shop.send(seller, "PUT", "/v1/me/seller/tax",
              TAX_DATA | {"first_name": first_name, "name": name})


def send_notices(shop: Shop) -> None:
    """A visitor reports a listing, and somebody who cannot sign in writes to support."""
    listing = next(one for one, seller in shop.listings.values() if seller == "sami")
    shop.post(None, "/v1/notices", {
        "target_id": listing, "reason": "fraud", "good_faith": True,
        "explanation": "This looks like the one that was stolen from my cellar last week.",
        "name": "A neighbour", "email": "neighbour@demo.example"}, key="notice")
    shop.post(None, "/v1/visitor/tickets", {
        "email": "locked-out@demo.example", "subject": "I cannot sign in",
        "text": "My codes went to a phone that I have lost."}, key="lost", statuses=(204,))
