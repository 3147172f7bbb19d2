"""The steps that the demo's people take through the API. Their texts are in content/."""

import base64
import collections
import csv
import hashlib
import itertools
import json
import pathlib
import threading
import time
import tomllib
from collections.abc import Callable
from typing import Any
from urllib.parse import quote, urlsplit

from demo import drawings
from demo.client import Client

HERE = pathlib.Path(__file__).resolve().parent
CONTENT = HERE / "content"
IS_INSTALLED = (HERE / "pictures").is_dir()  # see deploy/debian/shared_files.py
DRAWINGS = HERE / "pictures" if IS_INSTALLED else HERE.parent / "web" / "public" / "pictures"

PASSWORD = "a bicycle for two"
RULES = [
    {"name": "Contact details in public", "type": "contact_details", "action": "hold",
     "applies_to": ["question", "review", "profile"]},
    {"name": "Advance payment", "type": "words", "action": "hold",
     "applies_to": ["listing", "message"], "values": ["gift card", "wire the money"]},
]
# The newest listings of these categories also show two details: a zoom and its focus.
WITH_DETAILS = ("bikes.city", "electronics.cameras", "garden.plants")
DETAILS = ((2, 0.17 - 0.05j), (2, -0.17 + 0.05j))
DONE = (200, 201, 409)  # 409: an interrupted run has taken this step
STREET = {"line1": "Marktplatz 1", "postal_code": "04109", "city": "Leipzig", "country": "DE"}
BUSINESSES = {"otto": STREET | {"name": "Brandts Trödelladen", "phone": "+49 30 23125 100",
                                "email": "otto@demo.example"}}
PRODUCT_SAFETY = {"manufacturer": "Example Works\nQuay 7, 20095 Hamburg\nworks@demo.example",
                  "warnings": "Used goods: check them before the first use."}


def read_toml(name):
    return tomllib.loads((CONTENT / name).read_text(encoding="utf-8"))


def read_listings():
    """Returns the listings in the order in which they are published. The file is sorted by
    category; the first of each category are published last, so that the shop's first page shows
    something of everything."""
    with open(CONTENT / "listings.tsv", encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))
    places = collections.Counter()
    for row in rows:
        category = row["category"].split(".")[0]
        row["place"] = places[category]
        places[category] += 1
    return sorted(reversed(rows), key=lambda row: -row["place"])


def money(text):
    """Reads "12.50" (euros) or "1200 JPY"."""
    amount, _, currency = text.partition(" ")
    return {"amount": round(float(amount) * (1 if currency == "JPY" else 100)),
            "currency": currency or "EUR"}


def town_of(row):
    """Each seller lives in one town."""
    towns = [("Leipzig", "DE", 51.34, 12.37), ("Berlin", "DE", 52.52, 13.40),
             ("Hamburg", "DE", 53.55, 9.99), ("Halle", "DE", 51.48, 11.97),
             ("Wien", "AT", 48.21, 16.37), ("Malmö", "SE", 55.60, 13.00),
             ("Zürich", "CH", 47.38, 8.54)]
    with_address = {"mara": 0, "aino": 3, "tove": 5, "luca": 6}
    return towns[with_address.get(row["seller"], sum(row["seller"].encode()) % 5)]


def location_of(row):
    place, _, north, east = town_of(row)
    return {"place": place,
            "coordinates": {"latitude_e6": round(north * 1e6), "longitude_e6": round(east * 1e6)}}


def delivery_of(row):
    """Everything can be picked up. What is not bulky and has a price in euros is also sent: with
    a size of the market's table, or by Tove at her own prices."""
    currency, category = money(row["price"])["currency"], row["category"]
    prices, sized = {"pickup": f"0 {currency}"}, {}
    is_bulky = category.startswith(("furniture", "bikes")) and category != "bikes.parts"
    if currency == "EUR" and not is_bulky and row["seller"] == "tove":
        prices = {"standard": "4.90", "express": "9.90"} | prices
    elif currency == "EUR" and not is_bulky:
        is_small = category.startswith(("books", "clothing.jewellery", "electronics.phones"))
        is_large = category.startswith(("sports", "music", "art", "garden", "kids.prams"))
        size = "small" if is_small else "large" if is_large else "medium"
        sized = {"delivery": {"size": size, "from": town_of(row)[1]}}
    options = [{"method": method, "price": money(price)} for method, price in prices.items()]
    return {"shipping_options": options} | sized


def wait_for(find: Callable[[], Any], what: str) -> Any:
    """Returns the first true result of `find`. Raises TimeoutError after a minute."""
    end = time.monotonic() + 60
    while not (found := find()):
        if time.monotonic() > end:
            raise TimeoutError(f"waited a minute for {what}")
        time.sleep(0.02)
    return found


def solve_challenge(challenge: dict) -> str:
    """Returns the value of the header Altcha (docs/api/proof-of-work.md)."""
    task = challenge["parameters"]
    nonce, salt = bytes.fromhex(task["nonce"]), bytes.fromhex(task["salt"])
    keys = (hashlib.pbkdf2_hmac("sha256", nonce + n.to_bytes(4, "big"), salt, task["cost"]).hex()
            for n in itertools.count())
    solution = next({"counter": n, "derivedKey": key} for n, key in enumerate(keys)
                    if key.startswith(task["keyPrefix"]))
    payload = json.dumps({"challenge": challenge, "solution": solution})
    return base64.b64encode(payload.encode()).decode()


def is_playground(admin: str) -> bool:
    """Returns false if the admin listener wants a token, or if the market has its own staff. Such a
    market keeps its settings, and must not get staff whose password everybody knows."""
    staff = Client(admin).call("GET", "/admin/users")
    return staff.status != 401 and all((one["email"] or "").endswith("@demo.example")
                                       for one in staff.expect(200)["data"])


class Shop:
    def __init__(self, address):
        self.address = address
        self.tokens = {}
        self.refresh_tokens = {}
        self.addresses = {}
        self.has_duties = False
        self.listings = {}  # by title
        self.pictures: dict[str, list[str]] = {}  # their ids, by title
        self.threads = threading.local()  # each thread has a connection of its own

    def send(self, person, method, path, body=None, key=None, statuses=(200, 201), **more):
        """Sends a request of this person. If a rate limit refuses it, repeats it later."""
        if not hasattr(self.threads, "client"):
            self.threads.client = Client(self.address)
        token = self.tokens.get(person)
        while True:
            response = self.threads.client.call(method, path, body, token=token,
                                                key=key and quote(f"demo: {key}"), **more)
            refusal = response.status == 403 and response.expect(403)["code"]
            if response.status == 401 and person in self.refresh_tokens:
                token = self.refresh(person)
            elif refusal == "work_required" and "headers" not in more:
                challenge = self.send(None, "GET", "/v1/challenge")
                more["headers"] = {"Altcha": solve_challenge(challenge)}
            elif refusal == "proof_required":
                self.post(person, "/v1/auth/reauthenticate", {"current_password": PASSWORD},
                          statuses=(204,))
            elif response.status == 429:
                time.sleep(int(response.headers["Retry-After"]))
            else:
                return response.expect(*statuses)

    def refresh(self, person: str) -> str:
        session = self.post(None, "/v1/auth/refresh",
                            {"refresh_token": self.refresh_tokens[person]})
        self.use_session(person, session)
        return session["access_token"]

    def use_session(self, person: str, session: dict[str, str]) -> None:
        self.tokens[person] = session["access_token"]
        self.refresh_tokens[person] = session["refresh_token"]

    def post(self, person, path, body=None, **more):
        return self.send(person, "POST", path, body, **more)

    def sign_in(self, name, statuses=(200,)):
        """Returns whether there is such an account."""
        login = {"email": f"{name}@demo.example", "password": PASSWORD}
        session = self.post(None, "/v1/auth/login", login, statuses=statuses)
        if "access_token" in session:
            self.use_session(name, session)
        return name in self.tokens

    def sign_up(self, name, display_name):
        account = {"email": f"{name}@demo.example", "password": PASSWORD,
                   "display_name": display_name}
        self.post(None, "/v1/auth/signup", account, key=name, statuses=(201, 409))
        self.sign_in(name)  # a repeated sign-up returns its first token, which may have expired

    def verify_email(self, admin, name):
        """Enters the code from the sandbox. A node with a real mail server has none."""
        operator, path = Client(admin), f"/sandbox/outbox/mail?to={name}@demo.example&limit=100"

        def read_mails() -> list[dict]:
            return operator.call("GET", path).expect(200)["data"]

        if earlier := read_mails():
            sent = self.post(name, "/v1/auth/otp", {"purpose": "verify_email"}, statuses=(202,))
            codes = wait_for(lambda: [one["subject"][:6] for one in read_mails()
                                      if one["type"].startswith("code.") and one not in earlier],
                             f"the mail with the code of {name}")
            self.post(name, "/v1/auth/otp/verify", {"otp_id": sent["otp_id"], "code": codes[0]})

    def hire(self, admin, name, display_name, role):
        self.sign_up(name, display_name)
        path = f"/admin/users/{self.send(name, 'GET', '/v1/me')['id']}/roles"
        Client(admin).call("PUT", path, {"roles": [role]}).expect(200)

    def needs_second_factor(self) -> bool:
        return self.send(None, "GET", "/v1/market/storefront")["safeguards"]["staff_second_factor"]

    def has_owner(self):
        return "admin" in self.tokens

    def set_up_market(self, admin):
        """Saves the demo's settings, unless somebody has saved settings before. Returns whether it
        has saved them."""
        operator = Client(admin)
        current = operator.call("GET", "/admin/market")
        if current.headers["ETag"] != '"v0"':
            return False
        settings = current.expect(200) | read_toml("market.toml")
        file = (DRAWINGS / "bikes.png").read_bytes()
        banner = operator.call("POST", "/admin/market/pictures", file,
                               headers={"Content-Type": "image/png"}).expect(200, 201)
        settings["front_page"][2]["picture"] = banner["hash"]
        operator.call("PUT", "/admin/market", settings, headers={"If-Match": '"v0"'}).expect(200)
        wait_for(lambda: not self.needs_second_factor(), "the settings")
        return True

    def feature(self, admin: str, title: str) -> None:
        """Turns the paid extras on, and buys a featured week for this listing."""
        operator, price = Client(admin), money("4.90")
        settings = operator.call("GET", "/admin/market").expect(200)
        settings["extras"] = {"on": True, "prices": [{"featured": price, "bump": money("1.50")}]}
        operator.call("PUT", "/admin/market", settings).expect(200)
        wait_for(lambda: self.send(None, "GET", "/v1/market/storefront")["extras"], "the prices")
        listing, seller = self.listings[title]
        bought = self.post(seller, "/v1/extras", {
            "kind": "featured", "listing_id": listing, "expected_price": price,
            "payment_method": "pm_card_visa", "starts_at_once": True}, key=f"features {title}")
        wait_for(lambda: self.send(seller, "GET", f"/v1/extras/{bought['id']}")["ends_at"],
                 "the featured place")

    def load_places(self):
        """Loads a few towns in the format of GeoNames, unless the market has places."""
        if self.send(None, "GET", "/v1/places/countries")["data"]:
            return
        token = self.post("admin", "/v1/admin/places/uploads", {})["token"]
        self.send("admin", "PUT", f"/v1/admin/places/uploads/{token}",
                  (CONTENT / "places.tsv").read_bytes(), headers={"Content-Type": "text/plain"})

    def request_refund(self, buyer):
        orders = self.send(buyer, "GET", "/v1/orders")["data"]
        order = next(one for one in orders if one["status"] == "shipped")
        self.post("support", "/v1/admin/approvals", {
            "operation": "refund_order", "subject_id": order["id"], "amount": money("4.90"),
            "reason": "The parcel is a week late: refund the postage."}, key="late parcel")

    def add_address(self, name, address):
        self.send(name, "PUT", "/v1/me/addresses/home", address)
        self.addresses[name] = address

    def open_seller_account(self, name: str) -> None:
        self.post(name, "/v1/me/seller", {})
        if self.has_duties:
            business = BUSINESSES.get(name)
            self.send(name, "PUT", "/v1/me/seller/declaration",
                      {"kind": "business", "business": business} if business
                      else {"kind": "private"})

    def upload(self, person: str, file: bytes) -> str:
        """Returns the id of a picture. It needs no fixed key: the same file gets the same id."""
        description = {"content_type": "image/jpeg", "bytes": len(file),
                       "sha256": hashlib.sha256(file).hexdigest()}
        started = self.post(person, "/v1/uploads", description, key=time.time_ns())
        url = urlsplit(started["url"])  # has a host only if the file goes to a bucket
        Client(url.netloc or self.address).call("PUT", f"{url.path}?{url.query}", file,
                                                headers=started["headers"]).expect(200)
        return self.post(person, f"/v1/uploads/{started['upload_id']}/complete")["id"]

    def upload_pictures(self, row: dict) -> None:
        details = DETAILS if row["place"] == 0 and row["category"] in WITH_DETAILS else ()
        files = [drawings.paint_jpeg(row["title"], *view) for view in ((1, 0j), *details)]
        self.pictures[row["title"]] = [self.upload(row["seller"], file) for file in files]

    def publish(self, row: dict, key: str) -> str:
        """Returns the id of the listing."""
        body = {name: row[name] for name in ("title", "category", "condition")} | {
            "description": row["description"].replace("\\n", "\n"),
            "price": money(row["price"]), "quantity": int(row["quantity"]),
            "location": location_of(row), "images": self.pictures[row["title"]]} | delivery_of(row)
        if row["fields"]:  # the content of a TOML table
            body |= tomllib.loads(f"fields = {{{row['fields']}}}")
        if row["seller"] in BUSINESSES:
            body["product_safety"] = PRODUCT_SAFETY | {"product_identifier": row["title"]}
        listing = self.post(row["seller"], "/v1/listings", body, key=key)
        self.post(row["seller"], f"/v1/listings/{listing['id']}/publish", statuses=DONE)
        return listing["id"]

    def sell(self, row):
        self.listings[row["title"]] = self.publish(row, key=row["title"]), row["seller"]

    def buy(self, buyer, listing, quantity=1, status="paid", reviews=()):
        """Places an order and takes it to this status. A buyer without an address picks it up."""
        listing_id, seller = self.listings[listing]
        key = f"{buyer} buys {listing}"
        checkout = self.post(buyer, "/v1/checkouts",
                             {"listing_id": listing_id, "quantity": quantity}, key=key)
        path = f"/v1/checkouts/{checkout['id']}"
        if buyer in self.addresses:
            delivery = {"address": self.addresses[buyer]}
        else:
            seller_id = checkout["shipments"][0]["seller_id"]
            delivery = {"shipments": [{"seller_id": seller_id, "method": "pickup"}]}
        self.send(buyer, "PATCH", path, delivery, statuses=DONE)
        paid = self.post(buyer, f"{path}/complete", {"payment_method": "pm_card_visa"}, key=key)
        order = f"/v1/orders/{paid['order_ids'][0]}"
        if status == "cancelled":
            self.post(buyer, f"{order}/cancel", {}, statuses=DONE)
        if status in ("shipped", "received", "return_requested"):
            parcel = {"carrier": "DHL", "tracking_number": "00340434161094042557"}
            self.post(seller, f"{order}/ship", parcel, statuses=DONE)
        if status in ("received", "return_requested"):
            self.post(buyer, f"{order}/confirm-receipt", statuses=DONE)
        for author, review in zip((seller, buyer), reviews):
            self.post(author, f"{order}/reviews", review, key=key)
        if status == "return_requested":
            self.post(buyer, f"{order}/request-return", {"reason": "Too small for me, sorry."},
                      statuses=DONE)

    def offer(self, buyer, listing, amount):
        self.post(buyer, f"/v1/listings/{self.listings[listing][0]}/offers",
                  {"amount": money(amount)}, key=f"{buyer} bargains for {listing}")

    def advertise(self, listing):
        """Starts a campaign. Everybody sees it, and some people click."""
        listing_id, seller = self.listings[listing]
        body = {"listing_ids": [listing_id], "bid": money("0.20"), "budget": money("15")}
        campaign = self.post(seller, "/v1/campaigns", body, key=listing)
        self.post(seller, f"/v1/campaigns/{campaign['id']}/start", statuses=DONE)
        for number, person in enumerate([None, *self.tokens]):
            token = self.send(person, "GET", "/v1/search?sponsored=true")["hits"][0]["ad_token"]
            if token:
                self.post(person, "/v1/ads/events", {"token": token, "type": "impression"})
            if token and number % 4 == 0:
                self.post(person, "/v1/ads/events", {"token": token, "type": "click"})

    def publish_legal_pages(self):
        for page, text in read_toml("legal.toml").items():
            self.post("admin", "/v1/admin/legal",
                      {"page": page, "text": text, "requires_consent": page == "terms"}, key=page)
        for person in self.tokens:
            self.post(person, "/v1/me/consents", {"page": "terms", "revision": 1})

    def wish(self, person, listings, searches, follows):
        for title in listings:
            self.send(person, "PUT", f"/v1/me/wishlist/{self.listings[title][0]}", {})
        sellers = [{"seller_id": self.send(name, "GET", "/v1/me")["id"]} for name in follows]
        for criteria in searches + sellers:
            self.post(person, "/v1/me/saved-searches", criteria)

    def add_to_cart(self, buyer, listing, quantity=1):
        cart = self.post(buyer, "/v1/carts", {})
        body = {"listing_id": self.listings[listing][0], "quantity": quantity}
        self.post(buyer, f"/v1/carts/{cart['id']}/items", body, key=listing)

    def ask(self, listing, author, text, answer=None):
        listing_id, seller = self.listings[listing]
        question = self.post(author, f"/v1/listings/{listing_id}/questions", {"text": text},
                             key=f"{author} asks about {listing}")
        if answer:
            self.post(seller, f"/v1/questions/{question['id']}/answer", {"text": answer},
                      statuses=DONE)

    def fill_desks(self):
        """Adds moderation rules, a held question, a report and a support ticket."""
        for rule in RULES:
            self.post("moderator", "/v1/admin/rules", rule, key=rule["name"])
        listing = next(one for one, seller in self.listings.values() if seller == "aino")
        self.post("mara", f"/v1/listings/{listing}/questions",
                  {"text": "Could you send more pictures to mara@demo.example?"}, key="held")
        self.post("mara", "/v1/reports", {"target_id": listing, "reason": "fraud",
                                          "note": "I saw the same text on another site."},
                  statuses=(204,))
        self.post("mara", "/v1/support-tickets",
                  {"subject": "Can I use two coupons?", "text": "I have one from each seller.",
                   "context": {"page": "/cart"}}, key="ticket")

    def talk(self, listing, buyer, text, unread=False):
        """Posts the lines of a conversation. Whoever writes has read what was written before."""
        listing_id, seller = self.listings[listing]
        room = self.post(buyer, "/v1/rooms", {"listing_id": listing_id},
                         key=f"{buyer} writes about {listing}")
        path = f"/v1/rooms/{room['id']}"
        lines = text.strip().splitlines()
        for number, line in enumerate(lines):
            author, _, words = line.partition(": ")
            self.send(author, "PUT", f"{path}/read", {"seq": number})
            self.post(author, f"{path}/messages",
                      {"client_msg_id": f"demo-{number}", "text": words})
        if not unread:
            for person in (buyer, seller):
                self.send(person, "PUT", f"{path}/read", {"seq": len(lines)})
