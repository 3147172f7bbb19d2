"""Walks every route and page of a closed market as people who know its ids but may not look. The
routes come from the API document and the pages from the shop, so the walk includes new ones."""

import io
import json
import re
import zipfile
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlencode, urlsplit

import pytest

from harness.auctions import start_auction
from harness.client import Client, Response, fresh_key
from harness.document import Document, Operation
from harness.market import change_market
from harness.node import ROOT, Node
from harness.pictures import encode, photograph, upload
from harness.samples import sample_object
from harness.story import Market, Person
from harness.visitors import mail_of_type, notice_about
from harness.waiting import wait_until

OPTIONS = {"cluster.partitions": 1}
MARK = "Zanzibar"
LAST_ROUTES = ("POST /v1/auth/logout", "DELETE /v1/me")
ENDLESS_ROUTE = "GET /v1/events/stream"  # has the content of GET /v1/events


def fetch(client: Client, path: str) -> Response:
    """Reads an address that the API document need not have."""
    return client.exchange("GET", path, None, {})


class Club:
    """A market whose marked content was public, and in all caches, before it closed."""

    def __init__(self, node: Node, market: Market) -> None:
        self.market = market
        self.staff = market.staff("moderator")
        self.seller, self.member = market.seller(f"Sam {MARK}"), market.person(f"Bea {MARK}")
        self.picture = upload(self.seller, encode(photograph(size=(160, 160))))
        self.listing = self.seller.sell(title=f"{MARK} bicycle", description=f"From {MARK}.",
                                        images=[self.picture["id"]], quantity=9)
        order = self.member.receive(self.seller.ship(self.member.buy(self.listing)))
        review = self.member.review(order, text=f"Like {MARK}.")
        self.seller.review(order, text=f"To {MARK}.")
        room = self.member.open_room(self.listing)
        self.member.send_message(room, f"Meet in {MARK}?")
        question = self.member.api.post_with_key(
            f"/v1/listings/{self.listing['id']}/questions", {"text": f"Is it {MARK}?"}).expect(201)
        change_market(node, auctions={})
        wait_until(lambda: self.seller.api.get("/v1/market").json.get("auctions"), "auctions work")
        self.ids = [self.seller.id, start_auction(self.seller)["id"]] + [
            one["id"] for one in (self.listing, self.picture, order, review, room, question)]

        self.partner = market.seller("Paul")
        self.former, self.trader = market.seller("Fred"), market.seller("Tina")
        self.former_key = self.former.create_key("listings:read", "orders:read")["secret"]
        self.guest = market.visitor().post("/v1/auth/guest").expect(200, 201)["access_token"]
        self.purchase = self.trader.buy(self.partner.sell())
        self.sale = self.partner.buy(self.trader.sell())
        self.checkout = self.trader.check_out(self.partner.sell())

        visitor = market.visitor()
        for path in ("/v1/search?q=bicycle", "/v1/listings", "/"):
            wait_until(lambda path=path: self.is_marked(fetch(visitor, path)), f"{path} is marked")
        sitemaps = re.findall("<loc>(.*?)</loc>", fetch(visitor, "/sitemap.xml").body.decode())
        self.files = ["/sitemap.xml", "/feeds/google.xml", "/robots.txt", "/manifest.webmanifest"]
        self.files += [urlsplit(url).path for url in sitemaps]
        self.marked_while_open = self.find_marks(self.walk_pages(None))

        change_market(node, duties={"notices": {"on": True}},
                      membership={"on": True, "look": "approved", "join": "approved"})
        wait_until(lambda: visitor.get("/v1/listings").status == 401, "the market is closed")
        for person in (self.seller, self.member, self.partner, self.former, self.trader):
            self.decide(person, "approve", 200)
        for person in (self.former, self.trader):
            self.decide(person, "remove", 403)
        self.waiting = market.person("Wanda")
        self.waiting.api.post("/v1/membership/request", {"note": "Hello"}).expect(200)

    def decide(self, person: Person, decision: str, status: int) -> None:
        self.staff.api.post(f"/v1/admin/members/{person.id}/{decision}").expect(200)
        wait_until(lambda: person.api.get("/v1/listings").status == status, "the decision counts")

    def is_marked(self, response: Response) -> bool:
        content = response.body + str(response.fields).encode()
        if response.body.startswith(b"PK"):
            with zipfile.ZipFile(io.BytesIO(response.body)) as archive:
                content = b"".join(map(archive.read, archive.namelist()))
        is_picture = response.field("Content-Type") in ("image/jpeg", "image/webp")
        names_picture = response.status < 400 and self.picture["url"].encode() in content
        return is_picture or names_picture or MARK.lower().encode() in content.lower()

    def find_marks(self, responses: Iterator[tuple[str, Response]]) -> set[str]:
        return {name for name, response in responses if self.is_marked(response)}

    def send(self, client: Client, route: Operation, path: str) -> Response:
        listing, seller = self.listing["id"], self.seller.id
        known: dict[str, Any] = {"q": MARK[:-1], "listing_id": listing, "target_id": listing,
                                 "listing_ids": [listing], "seller_id": seller, "user_id": seller}
        query = {one["name"]: known[one["name"]] for one in route.query if one["name"] in known}
        fields = {"Authorization": f"Bearer {client.token}"} if client.token else {}
        fields["Idempotency-Key"] = fresh_key()
        body = None
        if schema := route.body:
            named = {name: known[name] for name in schema.get("properties", {}) if name in known}
            body = json.dumps(sample_object(route.document, schema) | named).encode()
            fields["Content-Type"] = "application/json"
        target = f"{path}?{urlencode(query, doseq=True)}".rstrip("?")
        return client.exchange(route.method, target, body, fields)

    def walk_routes(self, routes: list[Operation], token: str | None
                    ) -> Iterator[tuple[str, Response]]:
        client = Client(self.market.http, token)
        # Reads come after writes, which might have copied something into the caller's own data.
        ranks = {"DELETE": 0, "GET": 2}
        for route in sorted(routes, key=lambda o: (str(o) in LAST_ROUTES, ranks.get(o.method, 1))):
            if str(route) == ENDLESS_ROUTE:
                continue
            for path in {re.sub(r"{\w+}", one, route.pattern) for one in self.ids}:
                response = self.send(client, route, path)
                if str(route) not in LAST_ROUTES and response.status >= 400:
                    assert response.json["code"] not in ("session_revoked", "rate_limited"), route
                yield str(route), response
                if route.pattern.startswith("/v1/admin/") and response.status in (401, 403):
                    break  # the role is checked before the id
        client.close()

    def walk_pages(self, token: str | None) -> Iterator[tuple[str, Response]]:
        shop = ROOT / "web" / "src"
        source = "".join(one.read_text() for one in (shop / "app.tsx", *shop.glob("**/routes.ts")))
        pages = [one if one.startswith("/") else f"/owner/{one}"
                 for one in re.findall(r"path: '([^']+)'", source)]
        fields = {"Accept": "text/html"}
        if token:
            fields["Cookie"] = f"access_token={token}; csrf_token=x"
        client = self.market.visitor()
        for page in [*pages, *self.files, "/?q=bicycle", self.picture["url"]]:
            names = ("bikes", self.seller.id, self.listing["id"])
            for path in {re.sub(r":\w+\??", one, page) for one in names}:
                yield page, client.exchange("GET", path, None, fields)
        client.close()


@pytest.fixture(scope="module")
def club(node: Node, market: Market) -> Club:
    return Club(node, market)


def test_the_walk_finds_the_marks_where_they_are_allowed(club: Club, document: Document) -> None:
    assert club.marked_while_open >= {
        "/", "/categories/:category", "/listings/:id/:slug?", "/people/:id", club.picture["url"]}
    reads = [one for one in document.operations if one.method == "GET"]
    assert club.find_marks(club.walk_routes(reads, club.member.api.token)) >= {
        f"GET /v1/{path}" for path in ("listings", "listings/{id}", "search", "search/suggest",
                                       "media/{hash}", "users/{id}", "reviews/{id}", "me/export")}


@pytest.mark.parametrize("who", ["visitor", "guest", "waiting", "former_key", "former"])
def test_outsiders_find_no_title_name_or_picture(club: Club, document: Document, who: str) -> None:
    token = {"visitor": None, "guest": club.guest, "waiting": club.waiting.api.token,
             "former_key": club.former_key, "former": club.former.api.token}[who]
    assert club.find_marks(club.walk_pages(token)) == set()
    assert club.find_marks(club.walk_routes(document.operations, token)) == set()


def test_the_receipt_of_a_notice_does_not_quote_the_listing(club: Club) -> None:
    notice = notice_about(club.listing, "vera@example.org")
    receipt = club.market.post_form("/v1/notices", notice).expect(201)
    mail = mail_of_type(club.market, "vera@example.org", "notice.received")
    assert MARK.lower() not in json.dumps([receipt, mail]).lower()


def test_crawlers_and_shared_caches_get_nothing(club: Club) -> None:
    visitor = club.market.visitor()
    for path in club.files:
        assert fetch(visitor, path).status == (404 if path.endswith(".xml") else 200), path
    assert b"Sitemap" not in fetch(visitor, "/robots.txt").body
    assert b'content="noindex"' in fetch(visitor, f"/listings/{club.listing['id']}").body
    cookie = {"Cookie": f"access_token={club.member.api.token}"}
    picture = visitor.get(club.picture["url"], headers=cookie)
    assert (picture.status, picture.field("Cache-Control")) == (200, "private, max-age=3600")
    visitor.get(club.picture["url"], headers={"If-None-Match": picture.etag}).expect(401)
    # A key without the scope uses a public route anonymously, which caches could otherwise keep.
    key = Client(club.market.http, club.member.create_key("orders:read")["secret"])
    assert key.get("/v1/listings").field("Cache-Control") == "private, no-cache"


def test_a_former_member_keeps_orders_money_appeals_and_export(club: Club) -> None:
    former, partner = club.trader, club.partner
    former.pay(club.checkout)
    order = partner.ship(club.purchase)
    room = former.api.post_with_key(f"/v1/orders/{order['id']}/conversation").expect(200, 201)
    former.send_message(room, "It is damaged.")
    former.open_dispute(order)
    partner.complete(partner.receive(former.ship(club.sale)))
    for path in ("me/seller/balance", "me/seller/earnings", "me/seller/payouts", "me/invoices",
                 "me/listings", "cases", "restrictions", "support-tickets", "me/export", "legal"):
        assert former.api.get(f"/v1/{path}").status == 200, path
    for path in ("listings", "imports", "checkouts", "offers", "rooms", "campaigns"):
        former.api.post_with_key(f"/v1/{path}", {}).expect_problem(403, "members_only")
