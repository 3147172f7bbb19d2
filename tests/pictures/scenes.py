"""Brings a page into the state that its picture shows. pictures.toml names these functions.

No scene needs another one, so that each picture can be taken alone.
"""

from demo.client import Client
from demo.shop import money, read_toml
from harness.backups import Backups
from harness.cluster import Cluster
from harness.market import change_market
from harness.waiting import wait_until
from playwright.sync_api import Page, expect
from running_demo import RunningDemo

BICYCLE = "Blue city bike"
STOCK = b"""Title,Category,Condition,Price
Oak bed with slats,Beds,Good,120
Pentax K1000 with strap,Cameras,Like new,95
Rubber plant in a clay pot,Plants,Good,18
"""


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name).first.click()


def buy(market: RunningDemo, **goods: object) -> str:
    """Returns the id of Mara's paid order."""
    checkout = market.post("mara", "/v1/checkouts", goods | {
        "address": read_toml("people.toml")["addresses"]["mara"]})
    return market.post("mara", f"/v1/checkouts/{checkout['id']}/complete",
                       {"payment_method": "pm_card_visa"})["order_ids"][0]


# -- buyers and sellers ----------------------------------------------------------------------------

def open_listing(market: RunningDemo, page: Page) -> None:
    page.goto(f"/listings/{market.find_listing(BICYCLE)}")


def bargain_and_buy(market: RunningDemo, page: Page) -> None:
    listing = market.find_listing("Wool coat, camel")
    room = market.post("mara", "/v1/rooms", {"listing_id": listing})["id"]
    market.say("mara", room, "Hello Pilar! Would you take a little less for the coat?")
    offer = market.post("mara", f"/v1/listings/{listing}/offers", {"amount": money("100")})
    market.send("pilar", "POST", f"/v1/offers/{offer['id']}/accept", {},
                {"If-Match": f'"v{offer["version"]}"'})
    order = buy(market, offer_id=offer["id"])
    market.post("pilar", f"/v1/orders/{order}/ship",
                {"carrier": "DHL", "tracking_number": "00340434161094042557"})
    market.say("pilar", room, "It is on its way. The spare button is in the left pocket.")
    page.goto(f"/messages/{room}")


def check_out_cart(market: RunningDemo, page: Page) -> None:
    cart = market.post("mara", "/v1/carts")
    checkout = market.post("mara", "/v1/checkouts", {"cart_id": cart["id"]})
    page.goto(f"/checkouts/{checkout['id']}")


def open_paid_order(market: RunningDemo, page: Page) -> None:
    order = buy(market, listing_id=market.find_listing("Ice skates sharpened"), quantity=1)
    page.goto(f"/orders/{order}")


def preview_import(market: RunningDemo, page: Page) -> None:
    page.get_by_label("File: CSV").set_input_files(
        {"name": "stock.csv", "mimeType": "text/csv", "buffer": STOCK})


def receive_scam(market: RunningDemo, page: Page) -> None:
    market.shop.sign_up("max", "Max")
    market.post("max", "/v1/me/consents", {"page": "terms", "revision": 1})
    room = market.post("max", "/v1/rooms", {"listing_id": market.find_listing(BICYCLE)})["id"]
    market.say("max", room, "Your item is sold. Send me your e-mail address to get the money.")
    page.goto(f"/messages/{room}")


# -- the owner and the staff -----------------------------------------------------------------------

def charge_ten_percent(market: RunningDemo, page: Page) -> None:
    change_market(market.node, fees=[{"payer": "seller", "percent_bp": 1000}])
    page.goto("/owner/fees")


def open_bicycles(market: RunningDemo, page: Page) -> None:
    page.get_by_role("main").get_by_text("Bicycles").first.click()


def miss_searches(market: RunningDemo, page: Page) -> None:
    for words, count in {"davenport": 7, "fixie": 5, "snorkel": 3, "theremin": 2}.items():
        for _ in range(count):
            market.get("visitor", f"/v1/search?q={words}")
    page.goto("/owner/search")


def close_market(market: RunningDemo, page: Page) -> None:
    page.get_by_label("Limit the market to members").check()
    page.get_by_label("May sell").select_option("approved")


def open_dispute(market: RunningDemo, page: Page) -> None:
    page.locator(".desk-dispute-row").last.click()


def open_reported_listing(market: RunningDemo, page: Page) -> None:
    cases = market.get("admin", "/v1/admin/cases")["data"]
    page.goto(f"/staff/cases/{next(one['id'] for one in cases if one['reports'])}")


def invite_staff(market: RunningDemo, page: Page) -> None:
    press(page, "Invite staff")
    page.locator("input[name=email]").fill("robin@example.org")


def compare_books(market: RunningDemo, page: Page) -> None:
    Client(market.node.admin).call("POST", "/admin/books/compare", {}).expect(200)
    page.goto("/staff/money")


def receive_chargeback(market: RunningDemo, page: Page) -> None:
    order = buy(market, listing_id=market.find_listing(BICYCLE), quantity=1)
    payment = market.get("mara", f"/v1/orders/{order}")["payment_id"]
    charge = market.get("mara", f"/v1/payments/{payment}")["provider_ref"]
    Client(market.node.admin).call("POST", f"/sandbox/payments/{charge}/chargeback",
                                   {"status": "needs_response"}).expect(200)
    wait_until(lambda: market.get("admin", "/v1/admin/to-do?kind=chargeback")["data"], "its row")
    page.goto("/staff/to-do")


def unfold_safeguards(market: RunningDemo, page: Page) -> None:
    page.get_by_text("Adjust single rules").click()


def fail_backups(market: RunningDemo, page: Page) -> None:
    market.restart_with(Backups("/dev/null/backups").options | {
        "trouble.interval_ms": 200, "backup.interval_ms": 1000})
    wait_until(lambda: market.get("admin", "/v1/admin/market/troubles")["data"], "backups fail")
    page.goto("/owner")


# -- the console -----------------------------------------------------------------------------------

def inspect_order(market: RunningDemo, page: Page) -> None:
    orders = market.get("mara", "/v1/orders")["data"]
    order = next(one["id"] for one in orders if one["status"] == "shipped")
    page.goto(f"http://{market.node.admin}/console#entities/{order}")
    page.get_by_role("link", name="order: placed").click()


def kill_actor(market: RunningDemo, page: Page) -> None:
    market.restart_with({"admin.faults": True})
    page.goto(f"http://{market.node.admin}/console#entities/{market.find_listing(BICYCLE)}")
    press(page, "Kill the actor")


def drain_and_kill_nodes(market: RunningDemo, page: Page) -> None:
    """The demo is a single node, so this starts a cluster beside it."""
    cluster = Cluster(nodes=4, program=market.node.program)
    market.scene_cleanup.callback(cluster.discard)
    cluster.start().wait_until_fully_replicated()
    page.on("dialog", lambda question: question.accept())
    page.goto(f"http://{cluster[0].admin}/console")
    drained, killed = (page.get_by_role("region", name=cluster[place].name, exact=True)
                       for place in (1, 2))
    drained.get_by_role("button", name="Drain").click()
    expect(drained.get_by_role("button", name="Remove")).to_be_visible()
    cluster[2].kill()
    expect(killed).to_contain_text("unreachable")
    expect(killed).to_contain_text(", 0 leading")
