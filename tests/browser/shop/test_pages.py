"""Every page of the shop, filled with the demo's data: accessible, and usable on a phone."""

import os
import statistics
import subprocess
import time

import pytest
from accessibility import assert_accessible
from conftest import ROOT, open_context
from demo.shop import PASSWORD
from demo.stock import COUPON, fill
from harness.client import Client
from harness.story import CARD, euros, other_bicycle
from navigation import navigate, wait_until_loaded
from shop.shop_steps import PHONE, whole_cards_on_screen

# The pages by name: who looks at them, and their address. The words in
# braces are keys of `ids`.
PAGES = {
    "browse": (None, "/"),
    "search": (None, "/?q=bike&near=51.34,12.37"),
    "category": (None, "/categories/bikes?sort=price"),
    "listing": (None, "/listings/{listing}"),
    "person": (None, "/people/{aino}"),
    "sign_in": (None, "/sign-in"),
    "sign_up": (None, "/sign-up"),
    "password_reset": (None, "/sign-in/reset"),
    "security": ("mara", "/account/security"),
    "not_found": (None, "/nothing/here"),
    "account": ("mara", "/account"),
    "api_keys": ("aino", "/account/api-keys"),
    "staff_overview": ("admin", "/staff/overview"),
    "staff_people": ("admin", "/staff/people"),
    "staff_orders": ("admin", "/staff/orders"),
    "staff_listings": ("admin", "/staff/listings"),
    "staff_payouts": ("admin", "/staff/payouts"),
    "staff_coupons": ("admin", "/staff/coupons"),
    "staff_person": ("admin", "/staff/people/{aino}"),
    "staff_approvals": ("admin", "/staff/approvals"),
    "staff_order": ("admin", "/staff/orders/{order}"),
    "staff_disputes": ("admin", "/staff/disputes"),
    "staff_dispute": ("admin", "/staff/disputes/{dispute}"),
    "tax_data": ("aino", "/sell/tax"),
    "staff_tax_report": ("admin", "/staff/tax-report"),
    "staff_money": ("admin", "/staff/money"),
    "staff_debts": ("admin", "/staff/debts"),
    "staff_books": ("admin", "/staff/books"),
    "statement": ("aino", "/sell/statement"),
    "invoices": ("aino", "/account/invoices"),
    "staff_audit_log": ("admin", "/staff/audit-log"),
    "staff_cases": ("admin", "/staff/cases"),
    "staff_rules": ("admin", "/staff/rules"),
    "staff_tickets": ("admin", "/staff/tickets"),
    "report": ("mara", "/report/{listing}/0"),
    "notice": (None, "/report/{listing}/0"),
    "ranking": (None, "/ranking"),
    "withdrawal": ("aino", "/withdrawal"),
    "cases": ("mara", "/cases"),
    "case": ("mara", "/cases/{case}"),
    "support": ("mara", "/support?from=/cart"),
    "support_ticket": ("mara", "/support/{ticket}"),
    "cart": ("mara", "/cart"),
    "offers": ("aino", "/offers"),
    "extras": ("aino", "/sell/extras"),
    "bids": ("mara", "/bids"),
    "campaigns": ("aino", "/sell/campaigns"),
    "campaign": ("aino", "/sell/campaigns/{campaign}"),
    "import": ("aino", "/sell/import"),
    "terms": ("mara", "/legal/terms"),
    "legal_editor": ("admin", "/staff/legal"),
    "coupons": ("aino", "/sell/coupons"),
    "your_data": ("aino", "/account/privacy"),
    "vacation": ("aino", "/sell/vacation"),
    "seller_kind": ("aino", "/sell/kind"),
    "checkout": ("mara", "/checkouts/{checkout}"),
    "bought": ("mara", "/checkouts/{bought}"),
    "orders": ("mara", "/orders"),
    "order": ("mara", "/orders/{order}"),
    "notifications": ("mara", "/notifications"),
    "notification_settings": ("mara", "/notifications/settings"),
    "wishlist": ("mara", "/wishlist"),
    "saved_searches": ("mara", "/wishlist/searches"),
    "review": ("mara", "/orders/{received}"),
    "receipt": ("mara", "/orders/{order}/receipt"),
    "dispute": ("mara", "/disputes/{dispute}"),
    "messages": ("mara", "/messages"),
    "conversation": ("mara", "/messages/{room}"),
    "sell": ("aino", "/sell"),
    "events": ("aino", "/account/events"),
    "payouts": ("aino", "/sell/payouts?list=earnings"),
    "sell_new": ("aino", "/sell/new"),
    "integration": ("aino", "/sell/integration"),
    "webhook_endpoint": ("aino", "/sell/integration/{endpoint}"),
    "webhook_settings": ("aino", "/sell/integration/{endpoint}?show=settings"),
    "sell_listing": ("aino", "/sell/{listing}"),
    "sales": ("aino", "/orders?role=seller"),
}
LANGUAGES = {"en": "en-GB", "de": "de-DE"}
JAVASCRIPT_BYTES_MAX = 150_000


def sign_in(node, name):
    """Returns a client of the API for a person of the demo."""
    login = {"email": f"{name}@demo.example", "password": PASSWORD}
    session = Client(node.http).post("/v1/auth/login", login).expect(200)
    return Client(node.http, session["access_token"]), session["user"]["id"]


def ship_a_bicycle(buyer, seller):
    """Returns the path of the order."""
    listing = seller.post_with_key("/v1/listings", other_bicycle()).expect(201)["id"]
    seller.post(f"/v1/listings/{listing}/publish").expect(200)
    body = {"listing_id": listing, "quantity": 1}
    checkout = buyer.post_with_key("/v1/checkouts", body).expect(201)["id"]
    paid = buyer.post_with_key(f"/v1/checkouts/{checkout}/complete", {"payment_method": CARD})
    order = f"/v1/orders/{paid.expect(200)['order_ids'][0]}"
    seller.post(f"{order}/ship", {"carrier": "DHL"}).expect(200)
    return order


def complete_a_sale(buyer, seller):
    """Gives the seller an available balance."""
    order = ship_a_bicycle(buyer, seller)
    for action in "confirm-receipt", "waive-return":
        buyer.post(f"{order}/{action}").expect(200)


def open_dispute(buyer, seller):
    """Returns the id of a new dispute in which the seller has made a proposal."""
    order = ship_a_bicycle(buyer, seller)
    claim = {"reason": "damaged", "description": "The front wheel is bent."}
    dispute = buyer.post_with_key(f"{order}/disputes", claim).expect(201)["id"]
    seller.post(f"/v1/disputes/{dispute}/messages", {"text": "I am sorry about that."}).expect(200)
    seller.post(f"/v1/disputes/{dispute}/propose",
                {"outcome": "refund_partial", "amount": euros(1500)}).expect(200)
    return dispute


def add_coupon(buyer):
    cart = buyer.post("/v1/carts", {}).expect(200, 201)
    buyer.post(f"/v1/carts/{cart['id']}/coupons/{COUPON['code']}", {}).expect(200)


@pytest.fixture(scope="module")
def ids(node):
    """Fills the shop and returns the ids in the addresses of PAGES."""
    fill(node.http, node.admin)
    mara, _ = sign_in(node, "mara")
    aino, aino_id = sign_in(node, "aino")
    listings = {one["title"]: one["id"] for one in aino.get_all("/v1/me/listings")}
    hook = {"url": "https://localhost/resale", "types": ["order.*"], "description": "Warehouse"}
    endpoint = aino.post_with_key("/v1/webhook-endpoints", hook).expect(201)["id"]
    aino.post(f"/v1/webhook-endpoints/{endpoint}/ping").expect(200)
    rooms = mara.get("/v1/rooms").expect(200)["data"]
    orders = mara.get("/v1/orders?role=buyer").expect(200)["data"]
    body = {"listing_id": listings["Tent for two, 2.1 kg, pitched 30 times"], "quantity": 1}
    add_coupon(mara)
    complete_a_sale(mara, aino)
    return {
        "aino": aino_id,
        "endpoint": endpoint,
        "campaign": aino.get_all("/v1/campaigns")[0]["id"],
        "case": mara.get_all("/v1/cases")[0]["id"],
        "ticket": mara.get_all("/v1/support-tickets")[0]["id"],
        "listing": listings["Blue city bike, 7 gears"],
        "checkout": mara.post_with_key("/v1/checkouts", body).expect(201)["id"],
        "bought": orders[0]["checkout_id"],
        "dispute": open_dispute(mara, aino),
        "order": orders[0]["id"],
        "received": next(one["id"] for one in orders if one["status"] == "received"),
        "room": max(rooms, key=lambda room: room["last_seq"])["id"],
    }


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("name", PAGES)
def test_page_is_accessible(kept_tab, ids, name, language):
    person, path = PAGES[name]
    page = kept_tab(person and f"{person}@demo.example", PASSWORD, LANGUAGES[language])
    if person is None or name == "terms":  # the server writes public pages
        page.goto(path.format(**ids))
    else:
        navigate(page, path.format(**ids))
    assert_accessible(page, checks_colours=language == "en", widths=(768, 360))
    assert page.evaluate("document.documentElement.lang") == language


@pytest.mark.parametrize("name", ["browse", "search"])
def test_a_phone_shows_two_whole_listings_at_once(kept_tab, ids, name):
    page = kept_tab(None, PASSWORD, LANGUAGES["de"])
    page.set_viewport_size(PHONE["viewport"])
    page.goto(PAGES[name][1])
    wait_until_loaded(page)
    assert whole_cards_on_screen(page) >= 2


def test_first_page_is_small_and_fast(chromium, node, ids, figure):
    seconds, sizes = [], []
    for _ in range(3):
        context = open_context(chromium, node.http, saves_data=False)
        page = context.new_page()
        began = time.monotonic()
        page.goto("/", wait_until="commit")
        page.get_by_role("link", name="Blue city bike").wait_for()
        seconds.append(time.monotonic() - began)
        wait_until_loaded(page)
        # Five seconds after its start, the shop loads the other pages in the background.
        sizes.append(page.evaluate("""performance.getEntriesByType('resource')
            .filter(({name}) => name.endsWith('.js'))
            .filter(({startTime}, _, [first]) => startTime < first.responseEnd + 5000)
            .reduce((sum, {encodedBodySize}) => sum + encodedBodySize, 0)"""))
        context.close()
    figure(f"the first listing is visible after {statistics.median(seconds):.2f} s in a new browser"
           f" tab; the page's JavaScript has {max(sizes) / 1000:.0f} kB")
    assert 0 < max(sizes) < JAVASCRIPT_BYTES_MAX


def test_client_types_match_the_api(node):
    """If this fails, run `npm run schema` in web/ with a running node."""
    subprocess.run(["npm", "run", "schema", "--", "--check"], cwd=ROOT / "web", check=True,
                   env=os.environ | {"RESALEHUB_URL": f"http://{node.http}"})
