"""The checkout's payment form, with imitations of Stripe.js and of Stripe's API."""

import pytest
from harness.fake_stripe import FakeStripe
from harness.node import Node
from harness.story import DECLINED_CARD, euros
from playwright.sync_api import expect
from shop.test_shop import button, heading

# What the buyer types becomes the token. `window.sent` has what the shop has passed to Stripe.
STRIPE_JS = """
window.Stripe = (key) => {
  if (key !== 'pk_live_shop') throw new Error('wrong key');
  const input = Object.assign(document.createElement('input'), { placeholder: 'Card number' });
  const form = { mount: (parent) => parent.append(input), destroy: () => input.remove() };
  let isSubmitted = false;
  return {
    elements(options) {
      window.sent = options;
      return {
        create: (type) => type === 'payment' && form,
        update: (changes) => Object.assign(window.sent, changes),
        submit: async () => (isSubmitted = !!input.value)
          ? {} : { error: { message: 'Your card number is incomplete.' } },
      };
    },
    async createConfirmationToken({ params }) {
      if (!isSubmitted) throw new Error('elements.submit() must be called first');
      Object.assign(window.sent, params);
      return { confirmationToken: { id: input.value } };
    },
  };
};
"""
ADDRESS = {"name": "Bea Buyer", "line1": "Seestraße 1", "postal_code": "13353", "city": "Berlin",
           "country": "DE"}


@pytest.fixture(scope="module")
def stripe():
    with FakeStripe() as running:
        yield running


@pytest.fixture(scope="module")
def node(stripe):
    methods = {"stripe.payment_methods": "card,ideal,sepa_debit"}
    with Node(stripe.node_options() | methods) as running:
        stripe.deliver_to(running.http)
        yield running


def open_checkout(browse, buyer, listing):
    """Returns the page, and the addresses that it has loaded from other sites."""
    page, loaded = browse(buyer), []

    def serve(route):
        loaded.append(route.request.url)
        route.fulfill(content_type="text/javascript", body=STRIPE_JS)

    page.route(lambda url: url.startswith("https:"), serve)
    page.goto(f"/listings/{listing['id']}")
    expect(button(page, "Buy now")).to_be_visible()
    assert loaded == []
    button(page, "Buy now").click()
    return page, loaded


def pay(page, token, price="€45.00"):
    page.get_by_placeholder("Card number").fill(token)
    button(page, f"Pay {price}").click()


def latest_intent(stripe):
    return stripe.find("payment_intent")[-1]


def test_a_buyer_pays_after_an_incomplete_and_a_declined_card(browse, market, stripe):
    buyer = market.person()
    buyer.api.put("/v1/me/addresses/home", ADDRESS).expect(200, 201)
    options = [{"method": "standard", "price": euros(500)},
               {"method": "express", "price": euros(900)}]
    page, loaded = open_checkout(browse, buyer, market.seller().sell(shipping_options=options))
    pay(page, "", "€50.00")
    expect(page.get_by_text("Your card number is incomplete.")).to_be_visible()
    expect(page.get_by_text("Test card")).to_have_count(0)
    page.get_by_role("radio", name="Express shipping").click()
    pay(page, stripe.confirmation_token(card=DECLINED_CARD), "€54.00")
    expect(page.get_by_role("alert").filter(has_text="declined")).to_be_visible()
    pay(page, stripe.confirmation_token(), "€54.00")
    expect(heading(page, "It is yours")).to_be_visible()
    assert loaded == ["https://js.stripe.com/v3/"]
    sent = page.evaluate("window.sent")
    assert (sent["amount"], sent["paymentMethodTypes"]) == (5400, ["card", "ideal", "sepa_debit"])
    billing = sent["payment_method_data"]["billing_details"]
    assert billing == {"email": buyer.email, "name": "Bea Buyer"}
    assert sent["shipping"]["address"]["postal_code"] == "13353"


def test_a_failed_step_at_the_bank_is_shown_and_a_debit_is_awaited(browse, market, stripe):
    page, _ = open_checkout(browse, market.person(), market.seller().sell())
    pay(page, stripe.confirmation_token("ideal"))
    expect(page.get_by_role("link", name="Continue to your bank")).to_be_visible()
    stripe.finish_action(latest_intent(stripe), succeeds=False)
    page.reload()
    expect(page.get_by_role("alert")).to_contain_text("You were not charged.")
    pay(page, stripe.confirmation_token("sepa_debit"))
    expect(heading(page, "Your bank is processing the payment")).to_be_visible()
    stripe.finish_action(latest_intent(stripe))
    stripe.wait_for_webhooks()
    page.reload()
    expect(heading(page, "It is yours")).to_be_visible()
