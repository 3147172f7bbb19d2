"""Fills a running node, step by step.

All requests have fixed idempotency keys, so a run continues where an interrupted one ended. The
last request creates the account of a visitor: if it exists, the shop is full and nothing is sent.
"""

import concurrent.futures
from collections.abc import Callable

from demo import auctions, drawings, duties, history
from demo.clock import Clock
from demo.shop import DONE, PASSWORD, Shop, is_playground, read_listings, read_toml

CONNECTIONS = 8
COUPON = {"code": "SPRING10", "percent_off": 10}
OWNER = ("admin", "Ada", "administrator")
STAFF = [("moderator", "Milo", "moderator"), ("support", "Sunny", "support")]
UPLOADS = 3  # at a time; a node takes four from one person
AVATAR = "Aloe, small plants in clay pots"


def stock(shop: Shop, admin: str | None, clock: Clock | None = None) -> None:
    """With the node's clock, the shop grows over many days."""
    people = read_toml("people.toml")
    listings = read_listings()
    has_own_settings = False
    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as threads:

        def for_all(function: Callable[..., None], rows: list[dict]) -> None:
            """Calls the function for all rows, starting in their order."""
            list(threads.map(lambda row: function(**row), rows))

        list(threads.map(shop.sign_up, *zip(*people["people"].items(), strict=True)))
        if admin and is_playground(admin):
            has_own_settings = shop.set_up_market(admin)
            if not shop.needs_second_factor():
                shop.hire(admin, *OWNER)
                shop.load_places()
            shop.has_duties = shop.send(None, "GET", "/v1/market").get("duties") is not None
        list(threads.map(shop.add_address, *zip(*people["addresses"].items(), strict=True)))
        list(threads.map(shop.open_seller_account, {row["seller"] for row in listings}))
        with concurrent.futures.ThreadPoolExecutor(UPLOADS) as uploads:
            list(uploads.map(shop.upload_pictures, listings))
        if admin and clock and shop.has_owner():
            history.History(shop, admin, clock).live(listings)
            for person in list(shop.tokens):
                shop.refresh(person)  # now, so that no two threads do it at once
        else:
            list(threads.map(shop.sell, listings))
        for_all(shop.ask, people["questions"])
        for_all(shop.offer, people["offers"])
        for_all(shop.wish, people["wishes"])
    shop.post("aino", "/v1/me/seller/coupons", COUPON, statuses=DONE)
    avatar = shop.upload("aino", drawings.paint_jpeg(AVATAR, 0.9))
    shop.send("aino", "PUT", "/v1/me/avatar", {"image": avatar})
    for order in people["orders"]:
        shop.buy(**order)
    for line in people["carts"]:
        shop.add_to_cart(**line)
    for conversation in people["conversations"]:
        shop.talk(**conversation)
    auctions.start_auctions(shop)
    shop.advertise("Blue city bike, 7 gears")
    if shop.has_owner():
        for person in STAFF:
            shop.hire(admin, *person)
        shop.publish_legal_pages()
        for name in "bao", "chidi", "greta", "jonas", "katrin", "mei":
            shop.verify_email(admin, name)
        shop.request_refund("mara")
        shop.fill_desks()
        shop.post("admin", "/v1/admin/coupons", {"code": "WELCOME10", "percent_off": 10},
                  statuses=DONE)
    if shop.has_duties:
        for name in "aino", "bao", "greta":
            duties.give_tax_data(shop, name, people["people"][name])
        duties.send_notices(shop)
    if admin and has_own_settings:
        shop.feature(admin, "Canon AE-1 with 50 mm lens")
    shop.sign_up("visitor", "Visitor")


def fill(address: str, admin: str | None = None) -> bool:
    """Returns whether this run has given the market an owner."""
    shop = Shop(address)
    if not shop.sign_in("visitor", statuses=(200, 401)):
        print("Filling the shop.", flush=True)
        stock(shop, admin)
    print(f"""
The shop is full: http://{address}
  mara@demo.example   buys: has a cart, orders and unread messages
  aino@demo.example   sells: has listings, sales, a balance, and offers and questions to answer
  admin@demo.example  is the owner: changes look, fields and fees at http://{address}/owner
                      (like moderator@ and support@, only if the admin listener is open and
                      the market has neither staff nor safeguards of its own)
                      Staff need no second factor in the demo. In a real market they do.
  password            {PASSWORD}
  coupon              {COUPON["code"]}, for Aino's items in a cart
  manual              http://{address}/manual/
""", flush=True)
    return shop.has_owner()
