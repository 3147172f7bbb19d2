"""The bell, the inbox, the preferences and web push in the browser."""

import json

from harness.codes import confirm
from harness.visitors import mails_after_sign_up
from harness.waiting import wait_until
from playwright.sync_api import expect

# Chromium's own push service is on the internet, and its headless shell always reports that
# notifications are denied.
PUSH_SERVICE = """
    Object.defineProperty(Notification, 'permission', {value: 'default'});
    const keys = {p256dh: 'B'.repeat(87), auth: 'A'.repeat(22)};
    const subscription = {endpoint: 'http://127.0.0.1:1/push', toJSON: () => ({keys}),
                          unsubscribe: async () => delete localStorage.subscribed};
    PushManager.prototype.subscribe = async () => (localStorage.subscribed = 1, subscription);
    PushManager.prototype.getSubscription = async () => localStorage.subscribed && subscription;
"""


def test_a_sale_rings_the_bell_and_appears_in_the_open_inbox(browse, market):
    seller, buyer = market.seller(), market.person()
    page = browse(seller)
    page.goto("/")
    quiet_bell = page.get_by_role("link", name="Notifications", exact=True)
    expect(quiet_bell).to_be_visible()
    buyer.buy(seller.sell(title="Tent"))
    page.get_by_role("link", name="Notifications, 1 new").click()
    expect(quiet_bell).to_be_visible()
    expect(page.get_by_role("link", name="Sold: Tent")).to_contain_text("New")
    order = buyer.buy(seller.sell(title="Lamp"))["order_ids"][0]
    page.get_by_role("link", name="Sold: Lamp").click()
    expect(page).to_have_url(f"/orders/{order}")


def test_preferences_are_saved_and_changed_by_an_unsubscribe_link(browse, market):
    seller = market.seller()
    market.person().buy(seller.sell())
    [mail] = wait_until(lambda: mails_after_sign_up(market, seller.email), "the e-mail is sent")
    confirm(seller, "change_phone", phone="+4915112345678")
    page = browse(seller, timezone_id="Asia/Tokyo")
    page.set_content(mail["html"])
    page.get_by_role("link", name="Unsubscribe").click()
    page.get_by_role("button", name="Unsubscribe").click()
    expect(page.get_by_text("You have unsubscribed")).to_be_visible()
    page.get_by_role("link", name="Notification settings").click()
    page.get_by_role("checkbox", name="Orders and returns: SMS").check()
    page.get_by_label("Send SMS to +4915112345678").check()
    page.get_by_role("checkbox", name="Quiet hours").check()
    with page.expect_response(lambda response: response.request.method == "PUT") as response:
        page.get_by_role("button", name="Save").click()
    saved = response.value.json()
    assert saved.pop("channels")["orders"] == ["inbox", "push", "sms"]
    assert saved == {"phone": "+4915112345678", "quiet_hours": {"from": "22:00", "until": "07:00"},
                     "digest_at": None, "utc_offset_minutes": 540}


def test_push_is_offered_after_a_purchase_and_ends_with_signing_out(browse, market):
    buyer = market.person()
    checkout = buyer.buy(market.seller().sell())
    wait_until(lambda: buyer.api.get_all("/v1/notifications"), "the purchase is notified")
    page = browse(buyer, permissions=["notifications"])
    page.add_init_script(PUSH_SERVICE)
    page.goto(f"/checkouts/{checkout['id']}")
    offer = page.get_by_role("button", name="Turn on push")
    with page.context.expect_event("serviceworker") as started:
        offer.click()
    expect(offer).to_be_hidden()
    assert len(buyer.api.get("/v1/devices").json["data"]) == 1

    message = json.dumps({"id": "out_1", "title": "On its way", "body": "DHL", "url": "/orders"})
    shown = started.value.evaluate("""(data) => new Promise((resolve) => {
        registration.showNotification = async (title, {tag, icon}) => resolve([title, tag, icon]);
        dispatchEvent(new PushEvent('push', {data}));
    })""", message)
    revision = market.visitor().get("/v1/market/storefront").expect(200)["revision"]
    assert shown == ["On its way", "out_1", f"/icon.svg?revision={revision}"]

    page.goto("/account")
    page.get_by_role("button", name="Sign out").first.click()
    expect(page.get_by_role("link", name="Sign in")).to_be_visible()
    assert buyer.api.get("/v1/devices").json["data"] == []
