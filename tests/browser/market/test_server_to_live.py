"""From the files of `resalehub setup` to a live market whose first sale is paid out.

The owner uses only the browser, through Caddy, and each of their clicks and fields is counted. The
buyer pays in a browser, too; the customers' other steps use the API.
"""

import contextlib
import dataclasses
import re
import tomllib
from collections.abc import Callable, Iterator

import pytest
from conftest import open_context
from harness import fake_sendcloud, seaweed
from harness.fake_stripe import FakeStripe
from harness.fake_stripe.steps import onboard
from harness.machines import Machine
from harness.node import free_port
from harness.parcels import RECIPIENT, SENDER
from harness.payouts import payouts, wait_for
from harness.postfix import Postfix, run_postfix
from harness.sellers import declare
from harness.story import PASSWORD, Person, RetryingMarket
from harness.waiting import wait_until
from market.owner_steps import add_app_in_setup, open_tab
from market.test_own_market import CountedSteps
from money.test_card_form import STRIPE_JS
from playwright.sync_api import Browser, Page, expect
from shop.test_shop import button, field, fill, heading, link

STEPS_MAX = 60
NAME = "market.localhost"
SHORT_WAITS = {"payouts.first_sales_hold_ms": 0, "payouts.interval_ms": 500}


@dataclasses.dataclass
class Services:
    mail: Postfix
    bucket: seaweed.Seaweed
    stripe: FakeStripe
    sendcloud: fake_sendcloud.FakeSendcloud

    def options(self) -> dict:
        """Lets a node reach these servers. The credentials come only from the browser."""
        return {"providers.allow_private_addresses": True, "mail.authority": self.mail.certificate,
                "stripe.url": self.stripe.url, "sendcloud.url": self.sendcloud.url,
                "sendcloud.points_url": self.sendcloud.url}

    def forms(self) -> dict[str, dict[str, str]]:
        return {
            "backups": {"Address of the bucket": self.bucket.options["s3.url"],
                        "Access key ID": seaweed.KEY_ID, "Secret key": seaweed.SECRET},
            "mail": {"Mail server": "127.0.0.1", "Port": str(self.mail.port), "User name": "shop",
                     "Password": "sesame", "Sender address": "shop@example.org"},
            "stripe": {"Publishable key": self.stripe.publishable_key,
                       "Secret key": self.stripe.key},
            "sendcloud": {"Public key": fake_sendcloud.PUBLIC_KEY,
                          "Secret key": fake_sendcloud.SECRET}}


@pytest.fixture(scope="module")
def bucket(tmp_path_factory: pytest.TempPathFactory) -> Iterator[seaweed.Seaweed]:
    with seaweed.Seaweed(tmp_path_factory.mktemp("bucket")) as running:
        yield running


@pytest.fixture
def services(bucket: seaweed.Seaweed) -> Iterator[Services]:
    with (run_postfix() as mail, FakeStripe(has_delays=False) as stripe,
          fake_sendcloud.FakeSendcloud() as sendcloud):
        yield Services(mail, bucket, stripe, sendcloud)


def token_from_console(chromium: Browser, machine: Machine) -> str:
    with open_context(chromium, machine.admin) as context:
        page = context.new_page()
        page.goto("/console")
        page.locator("input[type=password]").fill(machine.admin_token())
        page.keyboard.press("Enter")
        button(page, "Add a node").click()
        return page.get_by_text("sudo resalehub setup --join").inner_text().split()[-1]


@contextlib.contextmanager
def run_machines(count: int, chromium: Browser, services: Services,
                 options: dict) -> Iterator[list[Machine]]:
    port = free_port()
    with contextlib.ExitStack() as stack:
        first, *others = made = [
            stack.enter_context(Machine(number + 1)) for number in range(count)]
        first.set_up(NAME)
        stack.enter_context(first.caddy(port))
        if others:  # a token grants the site's address, which must not have the test's port
            first.start()
            for machine in others:
                machine.set_up("--join", token_from_console(chromium, first))
            first.stop()
        allowed = [*tomllib.loads(first.config.read_text())["allow_unsafe"], "private_addresses"]
        for machine in made:
            machine.restart(services.options() | options | {
                "messaging.site_url": f"https://{NAME}:{port}", "allow_unsafe": ",".join(allowed)})
        services.stripe.deliver_to(first.http, subscribes=False)
        yield made


@pytest.fixture(params=[1, 3])
def machines(request: pytest.FixtureRequest, chromium: Browser,
             services: Services) -> Iterator[list[Machine]]:
    with run_machines(request.param, chromium, services, SHORT_WAITS) as made:
        yield made


@pytest.fixture
def open_page(chromium: Browser, machines: list[Machine]) -> Iterator[Callable[..., Page]]:
    contexts = []

    def open_one(**options: object) -> Page:
        contexts.append(open_context(
            chromium, machines[0].http, base_url=machines[0].options["messaging.site_url"],
            ignore_https_errors=True, service_workers="block", **options))
        contexts[-1].route("https://js.stripe.com/**", lambda route: route.fulfill(
            content_type="text/javascript", body=STRIPE_JS))
        return contexts[-1].new_page()

    yield open_one
    for context in contexts:
        context.close()
    assert [error for context in contexts for error in context.errors] == []


def open_market(page: Page, steps: CountedSteps) -> None:
    for name, text in {"Name": "Olga", "Email": "olga@example.org", "Password": PASSWORD}.items():
        steps.fill(field(page, name), text)
    steps.click(button(page, "Create account"))
    add_app_in_setup(page, steps.click, steps.fill)
    steps.fill(field(page, "Name"), "Second Spin")
    steps.click(button(page, "Continue"))
    expect(page.get_by_role("radio", name="Cameras")).to_be_visible()
    steps.click(button(page, "Continue"))
    steps.select(page.get_by_label("Country", exact=True), "Germany")
    steps.click(button(page, "Continue"))
    steps.click(button(page, "Open my market"))


def meet_legal_duties(page: Page, steps: CountedSteps) -> None:
    for name in "Write the terms of use", "Privacy notice", "Imprint":
        steps.click(link(page.get_by_role("main"), name))
        expect(field(page, "Deutsch")).to_be_empty()
        steps.fill(field(page, "Deutsch"), "Ein Text der Anwältin.")
        with page.expect_response("**/v1/admin/legal"):
            steps.click(button(page, "Publish new version"))
    steps.click(button(page, "I accept"))
    steps.click(link(page, "Legal duties"))
    steps.click(page.get_by_label("I issue these invoices elsewhere"))
    steps.click(button(page, "Save"))
    expect(button(page, "Save")).to_have_count(0)


def connect_services(page: Page, steps: CountedSteps, services: Services) -> None:
    open_tab(page, "Services", steps.click)
    for service, values in services.forms().items():
        panel = page.locator(f"#{service}")
        for name, text in values.items():
            steps.fill(field(panel, name), text)
        steps.click(button(panel, "Check the connection"))
        expect(panel).to_contain_text("The check passed")
    steps.click(page.locator(".recovery-sheet").get_by_role("button", name="Print"))
    wait_until(lambda: services.mail.texts_to("olga@example.org"), "the test mail arrives")


def end_trial(page: Page, steps: CountedSteps) -> None:
    open_tab(page, "Checklist", steps.click)
    steps.click(link(page, "End the trial"))
    steps.click(page.get_by_label("I understand"))
    steps.click(button(page, "End the trial"))
    expect(heading(page, "Your market is live")).to_be_visible()
    expect(page.locator(".recovery-sheet")).to_contain_text("shown only once")


def sign_up(machine: Machine, mail: Postfix, name: str) -> Person:
    market, email = RetryingMarket(machine.http), f"{name.lower()}.customer@example.org"
    body = {"purpose": "sign_up", "email": email}
    asked = market.visitor().post("/v1/auth/otp", body).expect(202)
    code = wait_until(lambda: re.search(r"\b\d{6}\b", mail.texts_to(email)), "a code", 30)
    person = Person(market, name, email, otp_id=asked["otp_id"], code=code[0])
    for page in "terms", "privacy":
        person.api.post("/v1/me/consents", {"page": page, "revision": 1}).expect(200, 201, 204)
    return person


def buy(page: Page, buyer: Person, listing: dict, stripe: FakeStripe) -> dict:
    buyer.api.put("/v1/me/addresses/home", RECIPIENT).expect(200, 201)
    page.goto("/sign-in")
    fill(page, {"Email": buyer.email, "Password": PASSWORD})
    button(page, "Sign in").click()
    expect(link(page, "Orders")).to_be_visible()
    page.goto(f"/listings/{listing['id']}")
    button(page, "Buy now").click()
    page.get_by_placeholder("Card number").fill(stripe.confirmation_token())
    page.get_by_role("button", name="Order with obligation to pay").click()
    expect(heading(page, "It is yours")).to_be_visible()
    return wait_until(buyer.orders, "the order is listed")[0]


def sell_and_pay_out(page: Page, machine: Machine, services: Services) -> None:
    seller, buyer = (sign_up(machine, services.mail, name) for name in ("Sam", "Bea"))
    seller.open_seller_account()
    declare(seller)
    onboard(services.stripe, seller, "DE")
    order = buy(page, buyer, seller.sell(delivery={"size": "small", "from": "DE"}), services.stripe)

    path = f"/v1/orders/{order['id']}"
    seller.api.post(f"{path}/label", SENDER).expect(200)
    wait_for(lambda: seller.api.get(path).expect(200)["labels"]["outbound"]["status"], "ready")
    [parcel] = [one for one in services.sendcloud.shipments.values() if one["order_number"]]
    scan = services.sendcloud.set_status(parcel, "COLLECTED_BY_CUSTOMER")
    assert fake_sendcloud.post_webhook(machine, scan) == 204
    wait_for(lambda: buyer.api.get(path).expect(200)["status"], "delivered")
    buyer.complete(buyer.receive(order))

    wait_for(lambda: [one["status"] for one in payouts(seller)], ["paid"])
    [paid] = services.stripe.find("payout")
    assert paid["amount"] == payouts(seller)[0]["amount"]["amount"] > 0


def test_an_owner_goes_live_and_a_first_sale_is_paid_out(
        machines: list[Machine], services: Services, open_page: Callable[[], Page],
        figure: Callable[[str], None]) -> None:
    owner, steps = open_page(), CountedSteps()
    owner.goto(machines[0].operator().post("/admin/owner-link").expect(200)["path"])
    open_market(owner, steps)
    meet_legal_duties(owner, steps)
    connect_services(owner, steps, services)
    end_trial(owner, steps)
    wait_until(lambda: all(one.responds("/readyz") for one in machines), "all nodes are ready", 60)
    assert len(machines[0].operator().get("/admin/nodes").expect(200)) == len(machines)

    sell_and_pay_out(open_page(), machines[-1], services)
    steps.click(button(owner, "I have printed or saved it"))
    open_tab(owner, "Checklist", steps.click)
    expect(heading(owner, "Ready for customers")).to_be_visible()
    figure(f"with {len(machines)} node(s), the owner goes live in {steps.count} clicks and fields")
    assert steps.count <= STEPS_MAX
