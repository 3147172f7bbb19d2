"""With the options of `setup`, the owner ends each task from its mail, on a phone."""

import re

import pytest
from harness.node import TEST_OPTIONS
from harness.parcels import RECIPIENT
from harness.sellers import declare
from harness.visitors import notice_about
from harness.waiting import wait_until
from market import test_server_to_live as launch
from market.test_own_market import CountedSteps
from playwright.sync_api import expect
from shop.test_shop import button, field, heading

bucket, services, open_page = launch.bucket, launch.services, launch.open_page

TAPS_MAX = 5
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
# Nodes report the list once a minute.
MAIL_SECONDS = 150


@pytest.fixture
def machines(chromium, services):
    # This takes back what the harness sets; the interval is the default one.
    options = dict.fromkeys(TEST_OPTIONS) | {"trouble.interval_ms": 60_000}
    with launch.run_machines(1, chromium, services, options) as made:
        yield made


def go_live(page, machine, services):
    steps = CountedSteps()
    page.goto(machine.operator().post("/admin/owner-link").expect(200)["path"])
    launch.open_market(page, steps)
    launch.meet_legal_duties(page, steps)
    launch.connect_services(page, steps, services)
    launch.end_trial(page, steps)
    button(page, "I have printed or saved it").click()
    wait_until(lambda: machine.responds("/readyz"), "the node is ready", 60)


def cause_money_problems(machine, stripe, seller, buyer):
    def buy(title):
        body = {"listing_id": seller.sell(title=title)["id"], "quantity": 1, "address": RECIPIENT}
        checkout = buyer.api.post_with_key("/v1/checkouts", body).expect(201)
        return buyer.pay(checkout, stripe.confirmation_token()), stripe.find("payment_intent")[-1]

    stripe.top_up(100_000)
    checkout, intent = buy("Desk lamp")
    seller.ship(checkout)
    stripe.open_dispute(intent)
    _, camera = buy("Camera")
    buyer.api.post(f"/v1/orders/{buy('Teapot')[0]['order_ids'][0]}/cancel", {}).expect(200)
    stripe.fail_refund(wait_until(lambda: stripe.find("refund", status="succeeded"), "a refund")[0])
    dispute = f"/v1/disputes/{buyer.open_dispute(seller.ship(buy('Vase')[0]))['id']}"
    wait_until(lambda: seller.api.post(f"{dispute}/escalate").status == 200, "it is escalated")
    stripe.warn_of_fraud(camera)  # last, because it stops the buyer's purchases
    stripe.book("charge", 1500)
    stripe.find("balance_transaction")[-1]["created"] -= 3600
    machine.operator().post("/admin/books/compare", {}).expect(200)


def cause_other_work(seller, buyer):
    buyer.api.post_with_key("/v1/support-tickets", {"subject": "Help", "text": "How?"}).expect(201)
    reported, illegal = seller.sell(title="Handbag"), seller.sell(title="Watch")
    buyer.api.post("/v1/reports", {"target_id": reported["id"], "reason": "fraud"}).expect(204)
    buyer.api.post_with_key("/v1/notices", notice_about(illegal, "vera@example.org")).expect(201)
    buyer.send_message(buyer.open_room(reported), "More photos at https://example.com/bag")


def press(*names):
    def act(page, tap):
        for name in names:
            tap(page.get_by_role("main").get_by_role("button", name=name).first)

    return act


def from_list(kind, act):
    def open_row(page, tap):
        tap(page.locator(".work-row").filter(has_text=re.compile(f"^{kind}")))
        act(page, tap)

    return open_row


def answer_ticket(page, tap):
    tap(field(page, "Your reply"), "Like this.")
    press("Send")(page, tap)


def answer_chargeback(page, tap):
    press("Read the evidence")(page, tap)
    expect(page.locator(".evidence")).to_contain_text("Desk lamp")
    tap(field(page, "Your explanation for the bank"), "The parcel has arrived.")
    press("Send the evidence")(page, tap)


def decide_dispute(page, tap):
    tap(page.locator(".next-step label:has([type=radio])").first)
    tap(field(page, "Reasons, shown to both sides"), "It is broken.")
    press("Decide")(page, tap)


# Words of the mail, and the taps after its link.
TASKS = [
    ("The card may be stolen", press("Cancel", "Cancel")),
    ("wants the money back", answer_chargeback),
    ("is still owed the money", press("Retry the refund", "Retry the refund")),
    ("shows another amount", press("Accept the difference", "Accept the difference")),
    ("need the support team", decide_dispute),
    ("Decide on it without delay", press("Approve")),
    ("1 held text", from_list("held text", press("Approve"))),
    ("1 report", from_list("report", press("Approve"))),
    ("1 support request", from_list("support request", answer_ticket)),
]


def link_after(mail, words):
    def find():
        return re.search(words + r".*?(https://\S+)", mail.texts_to("olga@example.org"), re.DOTALL)

    return wait_until(find, f"a mail says: {words}", MAIL_SECONDS, pause=0.5,
                      show=lambda: mail.texts_to("olga@example.org"))[1]


def test_each_task_is_ended_from_its_mail_in_five_taps(machines, services, open_page, figure):
    [machine], desk, phone = machines, open_page(), open_page(**PHONE)
    go_live(desk, machine, services)
    seller, buyer = (launch.sign_up(machine, services.mail, name) for name in ("Sam", "Bea"))
    seller.open_seller_account()
    declare(seller)
    launch.onboard(services.stripe, seller, "DE")
    cause_money_problems(machine, services.stripe, seller, buyer)
    cause_other_work(seller, buyer)
    links = [link_after(services.mail, words) for words, _ in TASKS]

    phone.context.add_cookies(desk.context.cookies())
    desk.close()
    taps = []

    def tap(element, text=None):
        taps[-1] += 1
        element.tap()
        if text:
            element.fill(text)

    def count_rows():
        return len(phone.evaluate("fetch('/v1/admin/to-do').then(one => one.json())")["data"])

    for done, (address, (words, act)) in enumerate(zip(links, TASKS, strict=True), start=1):
        taps.append(1)
        phone.goto(address)
        act(phone, tap)
        left = len(TASKS) - done
        wait_until(lambda left=left: count_rows() == left, f"it ends: {words}")
    phone.goto("/staff/to-do")
    expect(heading(phone, "Nothing is waiting.")).to_be_visible()
    figure(f"the owner ends {len(TASKS)} tasks in {min(taps)} to {max(taps)} taps each")
    assert max(taps) <= TAPS_MAX
