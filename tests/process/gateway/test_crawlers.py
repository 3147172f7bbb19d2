"""What a crawler reads that obeys robots.txt and runs no scripts."""

import gzip
import html
import json
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.robotparser import RobotFileParser
from xml.etree import ElementTree

import extruct
import lxml.html
import pytest

from harness import pictures
from harness.client import Client, fresh_key
from harness.market import change_market
from harness.safeguards import lift
from harness.story import Market, bicycle, euros
from harness.waiting import wait_until

SITE = "https://shop.example"
LIFTED = ["spam_holds"]  # a seller's listings share three photos
OPTIONS = {"messaging.site_url": SITE + "/"}
SELLERS, LISTINGS_EACH = 4, 1250
CATEGORIES = ["bikes.city", "books", "garden.tools"]
FEES = [{"payer": "buyer", "percent_bp": 500}]
SECRET = "Unlisted"  # in the title of each listing that is not on sale
MARKUP = "</script><script>alert(1)</script><!-- & \""
SITEMAP = {"": "http://www.sitemaps.org/schemas/sitemap/0.9",
           "image": "http://www.google.com/schemas/sitemap-image/1.1"}
FEED = {"g": "http://base.google.com/ns/1.0", "atom": "http://www.w3.org/2005/Atom"}


class Crawler:
    def __init__(self, market):
        self.client = Client(market.http)
        self.robots = RobotFileParser()
        self.robots.parse(self.client.exchange("GET", "/robots.txt", None, {})
                          .body.decode().splitlines())

    def may_fetch(self, url):
        return self.robots.can_fetch("Googlebot", url)

    def fetch(self, url):
        assert self.may_fetch(url), url
        response = self.client.exchange("GET", url.removeprefix(SITE), None,
                                        {"Accept": "text/html,*/*", "Accept-Encoding": "gzip"})
        assert response.status == 200, url
        is_compressed = response.field("Content-Encoding") == "gzip"
        return gzip.decompress(response.body) if is_compressed else response.body

    def follow_links(self):
        """Yields the address and the text of each page that links lead to from the front page."""
        waiting, known = ["/"], {"/"}
        while waiting:
            page = self.fetch(address := waiting.pop()).decode()
            yield address, page
            for link in set(re.findall(r'<a [^>]*href="(/[^"]*)"', page)) - known:
                known.add(link)
                if self.may_fetch(link) and not link.startswith("/v1/media/"):
                    waiting.append(html.unescape(link))


def upload_photo(seller, seed):
    return pictures.upload(seller, pictures.encode(pictures.photograph(seed, (160, 160))))["id"]


def sell_many(seller):
    """Returns the photo of each new listing. It skips the harness's slow checks of responses."""
    photos = [upload_photo(seller, seed) for seed in range(3)]

    def post(path, body):
        fields = {"Authorization": f"Bearer {seller.api.token}", "Idempotency-Key": fresh_key(),
                  "Content-Type": "application/json"}
        response = seller.api.exchange("POST", path, body and json.dumps(body), fields)
        return response.expect(200, 201)["id"]

    sold = {}
    for number in range(LISTINGS_EACH):
        photo = photos[number % len(photos)]
        listing = post("/v1/listings", bicycle(images=[photo], category=CATEGORIES[number % 3]))
        sold[post(f"/v1/listings/{listing}/publish", None)] = photo
    return sold


def hide_some(market):
    seller, banned = market.seller(), market.seller()
    photo = upload_photo(seller, 9)
    seller.draft(title=SECRET, images=[photo])
    for action in "pause", "close":
        seller.change_status(seller.sell(title=SECRET, images=[photo]), action)
    seller.api.delete(f"/v1/listings/{seller.sell(title=SECRET, images=[photo])['id']}").expect(200)
    banned.sell(title=SECRET, images=[upload_photo(banned, 9)])
    market.staff("moderator").api.post(f"/v1/admin/users/{banned.id}/ban",
                                       {"reason": "fraud"}).expect(200)


@pytest.fixture(scope="module")
def on_sale(market):
    """The photo of each of 5,000 public listings, among which some others are hidden."""
    hide_some(market)
    with ThreadPoolExecutor(SELLERS) as threads:
        parts = threads.map(sell_many, [market.seller() for _ in range(SELLERS)])
    photos = {listing: photo for part in parts for listing, photo in part.items()}
    visitor = market.visitor()
    wait_until(lambda: visitor.get("/v1/search?limit=1").expect(200)["total"] == len(photos),
               "the search has exactly the public listings")
    return photos


def id_in(kind, address):
    return re.search(rf"/{kind}/(\w+)", address)[1]


def test_links_lead_to_every_public_listing_and_its_photo(market, on_sale):
    crawler, reached = Crawler(market), {}
    for address, page in crawler.follow_links():
        assert SECRET not in page, address
        if address.startswith("/listings/"):
            assert f'<link rel="canonical" href="{SITE}{address}">' in page
            reached[id_in("listings", address)] = re.search(r'<img [^>]*src="([^"]+)"', page)[1]
    assert {listing: id_in("media", photo) for listing, photo in reached.items()} == on_sale
    for photo in set(reached.values()):
        assert pictures.decode(crawler.fetch(photo)).size == (160, 160)


def test_the_sitemaps_name_every_public_listing_once(market, on_sale):
    crawler = Crawler(market)
    [index] = crawler.robots.site_maps()
    assert index == f"{SITE}/sitemap.xml"
    files = [ElementTree.fromstring(crawler.fetch(one.text)) for one in
             ElementTree.fromstring(crawler.fetch(index)).iterfind("sitemap/loc", SITEMAP)]
    pages, *periods = files
    assert {f"{SITE}/", f"{SITE}/categories/bikes.city"} <= {
        one.text for one in pages.iterfind("url/loc", SITEMAP)}
    assert max(map(len, periods)) <= 1000
    urls = [url for period in periods for url in period]
    assert all(url.findtext("lastmod", namespaces=SITEMAP) for url in urls)
    assert sorted((id_in("listings", url.findtext("loc", namespaces=SITEMAP)),
                   id_in("media", url.findtext("image:image/image:loc", namespaces=SITEMAP)))
                  for url in urls) == sorted(on_sale.items())


def feed_items(crawler, url):
    items = []
    while url:
        channel = ElementTree.fromstring(crawler.fetch(url)).find("channel")
        items += channel.findall("item")
        link = channel.find("atom:link[@rel='next']", FEED)
        url = link is not None and link.get("href")
    return items


@pytest.mark.parametrize("queries", [[""], [f"?part={part}&parts=3" for part in (1, 2, 3)]])
def test_the_feed_has_every_public_listing_once(market, on_sale, queries):
    crawler = Crawler(market)
    items = [item for query in queries for item in feed_items(crawler, "/feeds/google.xml" + query)]
    assert sorted(item.findtext("g:id", namespaces=FEED) for item in items) == sorted(on_sale)


def test_simultaneous_requests_get_the_same_feed_and_can_revalidate_it(market, on_sale):
    def fetch(fields):
        return Client(market.http).exchange("GET", "/feeds/google.xml", None, fields)

    with ThreadPoolExecutor(4) as threads:
        plain, *others = threads.map(fetch, [{}] + [{"Accept-Encoding": "gzip"}] * 3)
    assert plain.body.count(b"<item>") == len(on_sale)
    assert {gzip.decompress(one.body) for one in others} == {plain.body}
    assert fetch({"If-None-Match": plain.field("ETag") or '"none"'}).status == 304


@pytest.mark.parametrize("query", ["part=3&parts=2", "parts=0", "after=nope"])
def test_the_feed_refuses_a_wrong_parameter(market, query):
    assert Client(market.http).exchange("GET", f"/feeds/google.xml?{query}", None, {}).status == 400


def test_product_data_and_feed_have_the_price_of_the_api_and_texts_as_text(start_node):
    node = start_node(OPTIONS)
    change_market(node, fees=FEES)
    market = Market(node.http, node.admin)
    seller, crawler = market.seller(MARKUP), Crawler(market)
    photo = upload_photo(seller, 1)
    listing = seller.sell(title=MARKUP, description=MARKUP, price=euros(123_456), images=[photo])
    seller.sell()  # Google refuses a product without a picture
    assert listing["buyer_price"] == euros(129_629)

    page = crawler.fetch(f"/listings/{listing['id']}")
    [product] = extruct.extract(page, syntaxes=["json-ld"])["json-ld"]
    offer = product["offers"]
    assert (product["@type"], offer["price"], offer["priceCurrency"]) == ("Product", "1296.29",
                                                                          "EUR")
    assert offer["availability"] == "https://schema.org/InStock"
    assert product["name"] == product["description"] == offer["seller"]["name"] == MARKUP
    assert product["image"] == [f"{SITE}/v1/media/{photo}?width=1600"]
    document = lxml.html.fromstring(page)
    assert document.findtext(".//h1") == MARKUP
    served = json.loads(document.get_element_by_id("served-data").text)
    assert served["listing"] == market.visitor().get(f"/v1/listings/{listing['id']}").expect(200)
    for address in "/", "/categories/bikes", f"/people/{seller.id}", offer["url"]:
        assert b"<script>" not in crawler.fetch(address)

    [item] = feed_items(crawler, "/feeds/google.xml")
    assert [item.findtext(name, namespaces=FEED) for name in ("title", "link", "g:price")] == [
        MARKUP, offer["url"], "1296.29 EUR"]


def own_field(id, *options):
    return {"id": id, "names": {"en": id}, "kind": "choice" if options else "text",
            "options": [{"id": one, "names": {"en": one}} for one in options]}


OWN_CATEGORIES = [
    {"id": id, "names": {"en": id}, "fields": [
        own_field("grosse"), own_field("farbe"), own_field("marke"),
        own_field("geschlecht", "herren"), own_field("altersgruppe", "kinder")]}
    for id in ("damenmode", "trachten")]
# The category, the fields, and the feed's color, size, gender, age_group and brand.
APPAREL = {
    "general": [
        ("clothing.women", {"size": "m", "colour": ["red"], "brand": "hm"},
         "Red|M|female|adult|H&M"),
        ("clothing.bags", {"colour": ["black", "white", "red", "blue"], "brand": "other"},
         "Black/White/Red||unisex|adult|"),
        ("clothing.men.jeans", {"size": "w32", "brand": "Lee"}, "|W32|male|adult|Lee"),
        ("kids.clothing", {"size": "98-cm", "colour": ["red"]}, "Red|98 cm|unisex|toddler|"),
        ("kids.shoes", {"size": "eu-30"}, "|EU 30|unisex|kids|"),
        ("bikes.kids", {"wheel-size": "20"}, "||||")],
    "clothes": [
        ("men.coats", {"size": "xl", "colour": ["grey"]}, "Grey|XL|male|adult|"),
        ("kids.girls", {"size": "128-cm"}, "|128 cm|female|kids|"),
        ("kids.babies", {"size": "74-cm"}, "|74 cm|unisex|infant|"),
        ("shoes.boots", {"size": "eu-42"}, "|EU 42|unisex|adult|")],
    "children": [
        ("babies.tops", {"size": "56-cm", "colour": ["white"], "brand": "Steiff"},
         "White|56 cm|unisex|newborn|Steiff"),
        ("boys.coats", {"size": "98-cm"}, "|98 cm|male|toddler|"),
        ("shoes", {"shoe-size": "eu-30", "colour": ["pink"]}, "Pink|EU 30|unisex|kids|"),
        ("toys", {}, "||||")],
    "own": [
        ("damenmode", {"grosse": "48", "farbe": "Rot, Blau", "marke": "Boss"},
         "Rot/Blau|48|female|adult|Boss"),
        ("trachten", {"geschlecht": "herren", "altersgruppe": "kinder"}, "||male|kids|")],
}


def test_the_feed_has_the_attributes_that_google_requires_of_clothes(start_node):
    node = start_node(OPTIONS)
    lift(node, "spam_holds")
    market = Market(node.http, node.admin)
    seller, crawler = market.seller(), Crawler(market)
    photo = upload_photo(seller, 1)
    for preset, cases in APPAREL.items():
        path = Path(__file__).parents[3] / f"config/presets/{preset}.json"
        tree = OWN_CATEGORIES if preset == "own" else json.loads(path.read_text())["data"]
        change_market(node, categories=tree)
        wanted = {seller.sell(category=category, fields=fields, images=[photo])["id"]: attributes
                  for category, fields, attributes in cases}
        found = {item.findtext("g:id", "", FEED): "|".join(
            item.findtext(f"g:{name}", "", FEED)
            for name in ("color", "size", "gender", "age_group", "brand"))
            for item in feed_items(crawler, "/feeds/google.xml")}
        assert [found[id] for id in wanted] == list(wanted.values()), preset


def test_the_feed_leaves_out_listings_that_can_only_be_picked_up(start_node):
    node = start_node(OPTIONS)
    lift(node, "spam_holds")
    market = Market(node.http, node.admin)
    seller = market.seller()
    photo = upload_photo(seller, 1)
    pickup, standard = ({"method": one, "price": euros(0)} for one in ("pickup", "standard"))
    seller.sell(title="Pick-up", images=[photo], shipping_options=[pickup])
    seller.sell(title="Own price", images=[photo], shipping_options=[pickup, standard])
    seller.sell(title="Parcel", images=[photo], shipping_options=[pickup],
                delivery={"size": "large", "from": "DE"})
    items = feed_items(Crawler(market), "/feeds/google.xml")
    assert sorted(one.findtext("title") for one in items) == ["Own price", "Parcel"]
