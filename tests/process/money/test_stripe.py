"""A real node that pays through an imitation of Stripe without delays. The commands of
docs/operate/providers.md configure it. After each test, the ledger must equal Stripe's balance."""

import concurrent.futures
import http.client
import importlib
import json
import re
import subprocess
import time

import pytest
from stripe import TransferReversal, WebhookSignature

from harness.books import verify
from harness.fake_stripe import (
    API_KEY,
    LIVE_ON_LOOPBACK,
    TEST_KEY,
    WEBHOOK_SECRETS,
    FakeStripe,
    error,
)
from harness.fake_stripe.steps import attention, onboard, status_of, verified
from harness.market import change_market, owner
from harness.node import ROOT, Node, free_port, run_program
from harness.parcels import RECIPIENT
from harness.payouts import ACCOUNT, balance, earn, pay_out, payouts, wait_for
from harness.safeguards import lift
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, Market, euros
from harness.tools import find_tool
from harness.waiting import TIMEOUT_FACTOR, wait_until

other_requests = []  # of the tests that have an imitation of their own, for stripe-mock


@pytest.fixture(scope="module")
def stripe():
    with FakeStripe(has_delays=False) as running:
        running.top_up(1_000_000)
        yield running


@pytest.fixture(scope="module")
def node(stripe, tmp_path_factory):
    folder = tmp_path_factory.mktemp("stripe")
    stripe.run_documented_commands("Steps", folder)
    with Node({"config": folder / "stripe.toml", "stripe.url": stripe.url, "cluster.partitions": 2,
               "stripe.timeout_ms": 400 * TIMEOUT_FACTOR, "stripe.requests_per_s": 8000,
               "stripe.payment_methods": "card,ideal,bancontact,sepa_debit,paypal",
               "payments.currencies": "EUR,ISK", "payments.comparison_grace_ms": 0,
               "log.level": "debug", "payouts.interval_ms": 7_776_000_000}
              | LIVE_ON_LOOPBACK) as running:
        stripe.deliver_to(running.http)
        lift(running, "payout_checks")  # a second bank account would wait a day
        yield running


@pytest.fixture(autouse=True)
def restore_imitation(stripe):
    yield
    stripe.faults, stripe.loses_webhooks, stripe.has_search = {}, False, True
    stripe.account_apis, stripe.accepts_losses = {"v2"}, True


def last_intent(stripe):
    return stripe.find("payment_intent")[-1]


def payment_of(buyer, stripe):
    """Returns the latest payment."""
    name = stripe.find("payment_intent")[-1]["metadata"]["resalehub_id"]
    return buyer.api.get(f"/v1/payments/{name}").expect(200)


def refund(seller, order, amount):
    """Only staff can refund a completed order."""
    body = {"order_id": order, "amount": euros(amount)}
    return seller.market.operator().post_with_key("/admin/refunds", body).expect(201)


def trade(stripe, seller, buyer):
    """Onboards, sells, refunds a part and pays out. Checks that Stripe did each step once."""
    before = len(stripe.objects)
    account = onboard(stripe, seller)
    refund(seller, earn(seller, buyer), 2000)
    wait_for(lambda: sum(balance(seller)), 7200)
    pay_out(seller)
    made = [one for one in list(stripe.objects.values())[before:]
            if one["object"] in ("account", "payment_intent", "refund", "transfer", "payout")]
    assert [(one["object"], one.get("amount_received", one.get("amount"))) for one in made] == [
        ("account", None), ("payment_intent", 10_000), ("refund", 2000), ("transfer", 7200),
        ("payout", 7200)]
    assert made[3]["destination"] == stripe.owners[made[4]["id"]] == account["id"]


def return_payout(stripe, seller):
    """Also restricts the account, so that no later test pays the amount out again."""
    stripe.fail_payout(stripe.find("payout")[-1])
    wait_for(lambda: (payouts(seller)[0]["status"], balance(seller)[2]), ("returned", 7200))
    wait_for(lambda: status_of(seller), "restricted")


def start_second_step(seller, buyer):
    """Returns the path of the payment."""
    refusal = buyer.try_to_pay(buyer.check_out(seller.sell()), CARD_WITH_SECOND_STEP)
    meta = refusal.expect_problem(402, "payment_action_required")["meta"]
    return f"/v1/payments/{meta['payment_id']}"

# -- configuration ---------------------------------------------------------------------------------


def test_the_documented_alarms_are_quiet_after_a_sale(node, stripe, seller, buyer, tmp_path):
    trade(stripe, seller, buyer)
    verify(node.admin)
    stripe.check_books()
    printed = stripe.run_documented_commands("Alarms", tmp_path, ADMIN=node.admin)
    assert printed.count('"data":[]') == 3 and '"is_balanced":true' in printed


def test_no_key_is_printed_or_logged(node, stripe, seller, buyer, tmp_path):
    keys = {"RESALEHUB_PAYMENTS_PROVIDER": "stripe", "RESALEHUB_STRIPE_API_SECRET": API_KEY,
            "RESALEHUB_STRIPE_WEBHOOK_SECRET": API_KEY}
    status, _, complaint = run_program("serve", "--data-dir", tmp_path, environment=keys)
    assert status != 0 and "stripe.webhook_secret must be" in complaint
    _, explained, _ = run_program("config", "explain", environment=keys)
    stripe.faults["capture"] = lambda _: error(401, "api_key_expired", message=API_KEY)
    buyer.buy(seller.sell())
    wait_until(lambda: "401 api_key_expired" in node.log_text(), "the failure is logged")
    assert API_KEY not in complaint + explained + node.log_text()


def test_the_server_replaces_only_the_webhooks_that_it_cannot_use(start_node):
    def connect():
        keys = {"secret_key": stripe.key, "publishable_key": stripe.publishable_key}
        return person.api.put("/v1/admin/market/connections/stripe", keys).expect(200)["check"]

    with FakeStripe() as stripe:
        stripe.subscribe_as_documented()
        stripe.subscribe(other := stripe.add("webhook_endpoint", "we", enabled_events=["*"]),
                         "false", "https://other.example")
        by_hand = set(stripe.endpoints)
        person = owner(start_node({"stripe.url": stripe.url, "cluster.partitions": 1,
                                   "messaging.site_url": "https://shop.example"}))
        stripe.faults["event_destinations"] = lambda _: error(400, None, message="Too many.")
        assert "Too many." in str(connect()["findings"]) and by_hand <= set(stripe.endpoints)
        assert connect()["passed"]
        made = set(stripe.endpoints)
        assert len(made) == 4 and made & by_hand == {other["id"]}
        disabled = stripe.find("webhook_endpoint")[-1]
        disabled["status"] = "disabled"
        assert connect()["passed"]
        assert len(stripe.endpoints) == 4 and made - set(stripe.endpoints) == {disabled["id"]}
        other_requests.extend(one for one in stripe.requests if "/ed_" not in one.path)


def doctor(stripe, folder, **options):
    """Returns the exit status and the lines about Stripe."""
    node = Node(stripe.node_options() | options)
    flags = [one for one in node.command() if one.startswith("--") and "=" in one]
    status, printed, _ = run_program("doctor", "--providers", "--data-dir", folder, *flags,
                                     environment=node.secret_variables())
    node.discard()
    other_requests.extend(stripe.requests)
    return status, printed[printed.rfind("\n", 0, printed.index("Stripe: ")):]


def test_doctor_tries_a_sale_with_a_test_key_and_takes_the_money_back(tmp_path):
    with FakeStripe(TEST_KEY) as stripe:
        stripe.subscribe_as_documented()
        stripe.top_up(1000)
        status, printed = doctor(stripe, tmp_path)
        assert status == 0 and "warning  Stripe: no transfer was tried" in printed, printed
        stripe.fill_in_form(re.search(r"https://connect\S+", printed)[0])
        status, printed = doctor(stripe, tmp_path)
        assert status == 0 and "warning" not in printed, printed
        assert "ok       Stripe: a transfer" in printed and len(stripe.find("account")) == 1
        assert stripe.funds() == 1000 - sum(one["fee"] for one in stripe.transactions())


def test_doctor_says_what_to_change_at_stripe(tmp_path):
    with FakeStripe(TEST_KEY) as stripe:
        stripe.subscribe_as_documented()
        stripe.find("webhook_endpoint")[0]["enabled_events"].remove("refund.failed")
        stripe.platform["settings"]["payouts"]["schedule"]["interval"] = "daily"
        stripe.accepts_losses = False
        status, printed = doctor(stripe, tmp_path, **{
            "stripe.payment_methods": "ideal,sepa_debit", "payments.currencies": "EUR,PLN",
            "stripe.accounts_webhook_secret": None})
        assert status == 1
        for text in ("error    Stripe: your own payouts are daily", "these events: refund.failed\n",
                     "Set stripe.accounts_webhook_secret", "warning  Stripe: a balance in PLN",
                     "ok       Stripe: the payment method ideal", "responsible for losses",
                     "warning  Stripe: the payment method sepa_debit", "managing losses"):
            assert text in printed, printed
        status, printed = doctor(stripe, tmp_path, **{"stripe.api_secret": "sk_test_other"})
        assert status == 1 and "401" in printed and "Check stripe.api_secret" in printed


def test_doctor_moves_no_money_with_a_live_key(tmp_path):
    with FakeStripe() as stripe:
        stripe.subscribe_as_documented()
        stripe.requests.clear()
        status, printed = doctor(stripe, tmp_path)
        assert status == 0 and "the key is live" in printed, printed
        assert "ok       Stripe: the publishable key" in printed
        assert [one["status"] for one in stripe.find("payment_intent")] == ["canceled"]
        assert stripe.transactions() == stripe.find("account") == []


@pytest.mark.parametrize("key, accounts", [(API_KEY, []), (TEST_KEY, ["SE"])])
def test_doctor_tries_the_methods_the_countries_and_the_publishable_key(tmp_path, key, accounts):
    with FakeStripe(key) as stripe:
        stripe.inactive_methods = {"ideal"}
        _, printed = doctor(stripe, tmp_path, **{
            "stripe.payment_methods": "card,ideal", "payments.currencies": "EUR,SEK",
            "payouts.countries": "SE,JP", "stripe.publishable_key": stripe.publishable_key + "2"})
        for text in ("error    Stripe: the payment methods in EUR", '"ideal" is invalid',
                     "ok       Stripe: the payment methods in SEK",
                     "error    Stripe: the publishable key", "ok       Stripe: sellers in SE",
                     "error    Stripe: sellers in JP"):
            assert text in printed, printed
        assert [one["country"] for one in stripe.find("account")] == accounts

# -- sellers' accounts -----------------------------------------------------------------------------


@pytest.mark.parametrize("api", ["v2", "v1"])
def test_a_platform_onboards_with_the_api_that_it_has(stripe, seller, api):
    stripe.account_apis = {api}
    account = onboard(stripe, seller, "SE")
    assert account["country"] == "SE" and (account["id"] in stripe.v2_accounts) == (api == "v2")
    assert account["settings"]["payouts"]["schedule"]["interval"] == "manual"
    assert account["business_type"] == "individual"
    assert f"shop.example/people/{seller.id}" in account["business_profile"]["product_description"]
    stripe.set_standing(account, "rejected.other")
    wait_for(lambda: status_of(seller), "rejected")
    stripe.set_standing(account)
    wait_for(lambda: status_of(seller), "active")
    stripe.close_account(account)
    wait_for(lambda: status_of(seller), "closed")
    assert onboard(stripe, seller)["id"] != account["id"]


def test_a_business_describes_itself(node, stripe, seller):
    change_market(node, duties=KINDS_ON)
    declare(seller, BUSINESS)
    account = onboard(stripe, seller)
    change_market(node, duties={"seller_kinds": {"on": False}})
    assert (account["business_type"], account["business_profile"]) == (None, {})


def test_a_refused_account_is_reported_and_logged_with_its_reason(node, stripe, seller):
    stripe.accepts_losses = False
    refusal = verified(seller).api.post(ACCOUNT, {"country": "DE"}).json
    assert refusal["meta"]["failure_code"] == "account_creation_liability_unacknowledged"
    wait_until(lambda: re.search(r"stripe_refused.*unacknowledged.*req_", node.log_text()),
               "the refusal is logged with the id of the request")


def test_a_repeated_500_does_not_block_onboarding(stripe, seller):
    def fail_with_this_key(carry_out):
        request = stripe.requests[-1]
        if request.path.startswith("/v2"):
            stripe.faults["accounts"] = fail_with_this_key
        else:
            stripe.responses[request.headers["Idempotency-Key"]] = (
                request.body, error(500, None, "api_error"))
        return carry_out()

    stripe.account_apis, stripe.faults["accounts"] = {"v1"}, fail_with_this_key
    assert verified(seller).api.post(ACCOUNT, {"country": "FI"}).status != 200
    onboard(stripe, seller)


def test_a_link_leads_to_the_form_only_while_details_are_missing(stripe, seller):
    def new_link():
        return verified(seller).api.post(ACCOUNT).expect(200)["onboarding"]["url"]

    link = new_link()
    assert stripe.account_of_link(link)["country"] == "DE"
    assert stripe.fill_in_form(link) == "https://shop.example/sell/payouts?onboarding=returned"
    assert stripe.fill_in_form(link) == "https://shop.example/sell/payouts?onboarding=expired"
    assert "/express/" in new_link()
    stripe.set_standing(stripe.account_of_link(link), "requirements.past_due", ["individual.dob"])
    assert "/setup/" in new_link()


def test_a_payout_to_a_closed_account_goes_to_the_next_one(stripe, seller, buyer):
    account = onboard(stripe, seller)
    earn(seller, buyer)
    stripe.loses_webhooks = True
    stripe.close_account(account)
    pay_out(seller, "cancelled")
    wait_for(lambda: status_of(seller), "closed")
    stripe.loses_webhooks = False
    onboard(stripe, seller)
    assert pay_out(seller)["amount"] == euros(9000)

# -- bans ------------------------------------------------------------------------------------------


def test_the_bank_account_of_a_banned_seller_gets_no_payout_through_a_new_account(
        node, market, stripe, seller, buyer):
    def verdict():
        shown = newcomer.api.get(ACCOUNT).expect(200)
        return shown["status"], shown["requirements"]

    def events(entity, name):
        found = market.operator().get(f"/admin/entities/{entity}?history=1").json
        return [one["fields"] for one in found.get("events", []) if one["type"] == name]

    stripe.enter_bank(onboard(stripe, seller), "fingerprint-of-the-banned")
    payout_account = seller.id.replace("usr", "pacc", 1)
    [added] = wait_until(lambda: events(payout_account, "bank_added"), "the bank is added")
    bank = f"bnk_{added['bank']}"
    moderator = market.staff("moderator")
    moderator.api.post(f"/v1/admin/users/{seller.id}/ban", {"reason": "fraud"}).expect(200)
    wait_for(lambda: len(events(bank, "standing_notice")), 1)

    newcomer = market.seller()
    account = onboard(stripe, newcomer)
    stripe.enter_bank(account, "fingerprint-of-the-banned")
    wait_for(verdict, ("restricted", ["other_bank_account"]))
    earn(newcomer, buyer)
    wait_for(lambda: balance(newcomer)[2], 9000)
    market.operator().post_with_key("/admin/payouts/run").expect(202)
    assert payouts(newcomer) == [] and balance(newcomer)[2] == 9000

    stripe.enter_bank(account, "fingerprint-of-another")
    wait_for(verdict, ("active", []))
    pay_out(newcomer)
    stripe.enter_bank(account, "fingerprint-of-the-banned")
    wait_for(verdict, ("restricted", ["other_bank_account"]))
    moderator.api.post(f"/v1/admin/users/{seller.id}/reinstate").expect(200)
    wait_for(lambda: len(events(bank, "standing_notice")), 2)
    newcomer.api.post(ACCOUNT).expect(200)
    wait_for(verdict, ("active", []))
    stored = b"".join(path.read_bytes() for path in [node.log, *node.data.rglob("*.log")])
    assert account["id"].encode() in stored and b"fingerprint-of" not in stored

# -- unknown outcomes ------------------------------------------------------------------------------


FAULTS = {
    "timeout before the effect": lambda carry_out: None,
    "timeout after the effect": lambda carry_out: carry_out() and None,
    "409 idempotency_key_in_use":
        lambda carry_out: carry_out() and error(409, "idempotency_key_in_use"),
    "503 before the effect": lambda carry_out: (503, "no object"),
    "500 after the effect": lambda carry_out: carry_out() and error(500, None, "api_error"),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_each_call_takes_effect_once_after_a_failure(stripe, seller, buyer, fault):
    stripe.faults = dict.fromkeys(["accounts", "payment_intents", "capture", "refunds", "transfers",
                                   "payouts", "reversals"], FAULTS[fault])
    trade(stripe, seller, buyer)
    return_payout(stripe, seller)
    assert stripe.find("transfer")[-1]["reversed"] and stripe.faults == {}


@pytest.mark.parametrize("has_search", [True, False])
def test_money_moves_once_although_stripe_has_forgotten_the_key(stripe, seller, buyer, has_search):
    def forget_key(carry_out):
        carry_out()
        stripe.forget_keys()
        return error(500, None, "api_error")

    stripe.has_search = has_search
    stripe.faults = dict.fromkeys(["payment_intents", "refunds", "transfers", "payouts"],
                                  forget_key)
    before = len(stripe.find("payment_intent"))
    trade(stripe, seller, buyer)
    verify(seller.market.admin)  # a webhook may have overtaken the repeated call
    assert len(stripe.find("payment_intent")) == before + 1 and stripe.faults == {}


def test_429_with_retry_after_delays_the_next_request(stripe, seller, buyer):
    stripe.faults["capture"] = lambda _: (*error(429, "rate_limit"), "Retry-After: 1")
    before = len(stripe.requests)
    buyer.buy(seller.sell())
    times = [one.at for one in stripe.requests[before:] if one.path.endswith("/capture")]
    assert times[1] - times[0] > 0.99


def test_a_rush_stays_below_the_rate_limit():
    with FakeStripe(requests_per_s=40) as stripe, Node(
            stripe.node_options() | {"cluster.partitions": 2}) as node:
        stripe.deliver_to(node.http)
        market = Market(node.http, node.admin)
        listing, buyers = market.seller().sell(quantity=8), [market.person() for _ in range(8)]
        start, rate = time.monotonic(), stripe.node_options()["stripe.requests_per_s"]
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda one: one.buy(listing), buyers))
        wait_until(lambda: len(stripe.requests) > 45, "more requests than a second allows")
        stripe.check_books()
        assert 429 not in [one.status for one in stripe.requests]
        # A busy machine delays requests and so bunches them, but none arrives before its turn.
        arrivals = sorted(one.at - start for one in stripe.requests if one.at > start)
        assert all(number <= at * rate + 6 for number, at in enumerate(arrivals))

# -- refusals --------------------------------------------------------------------------------------


@pytest.mark.parametrize("method, currency, code", [
    (DECLINED_CARD, "EUR", "insufficient_funds"), (CARD, "ISK", "currency_not_supported")])
def test_a_decline_has_its_reason(seller, buyer, method, currency, code):
    checkout = buyer.check_out(seller.sell(price={"amount": 5000, "currency": currency}))
    declined = buyer.try_to_pay(checkout, method).expect_problem(402, "payment_declined")
    assert declined["meta"]["decline_code"] == code


def test_a_wrong_request_is_logged_and_is_no_decline(node, seller, buyer):
    buyer.try_to_pay(buyer.check_out(seller.sell()), "pm_of_another_account").expect_problem(
        402, "payment_refused")
    wait_until(lambda: re.search(r"stripe_refused.*400 resource_missing.*req_", node.log_text()),
               "the refusal is logged with the id of the request")


def test_a_total_below_the_smallest_charge_is_refused_before_stripe(stripe, seller, buyer):
    before = len(stripe.requests)
    response = buyer.try_to_pay(buyer.check_out(seller.sell(price=euros(40))))
    assert response.expect_problem(422, "amount_too_small")["meta"]["min"] == euros(50)
    assert "/v1/payment_intents" not in [one.path for one in stripe.requests[before:]]


def test_a_refund_that_the_bank_returns_can_be_paid_by_hand(stripe, market, seller, buyer):
    made = refund(seller, earn(seller, buyer), 500)
    wait_for(lambda: payment_of(buyer, stripe)["refunded"], euros(500))
    stripe.fail_refund(stripe.find("refund")[-1])
    wait_for(lambda: attention(market, last_intent(stripe)), ["refund_failed"])
    market.operator().post_with_key(f"/admin/refunds/{made['id']}/mark-paid").expect(200)
    wait_for(lambda: attention(market, last_intent(stripe)), [])
    assert market.operator().post_with_key(f"/admin/refunds/{made['id']}/retry").status == 409


def test_a_refused_refund_can_be_retried(stripe, market, seller, buyer):
    stripe.faults["refunds"] = lambda _: error(400, "balance_insufficient")
    made = refund(seller, earn(seller, buyer), 500)
    wait_for(lambda: [one["status"] for one in payment_of(buyer, stripe)["refunds"]], ["failed"])
    market.operator().post_with_key(f"/admin/refunds/{made['id']}/retry").expect(200)
    wait_for(lambda: payment_of(buyer, stripe)["refunded"], euros(500))


def test_an_account_that_lost_its_capabilities_is_not_paid(stripe, market, seller, buyer):
    account = onboard(stripe, seller)
    earn(seller, buyer)
    stripe.wait_for_webhooks()
    verify(market.admin)  # the node has read the account for the last time
    account["capabilities"]["transfers"] = "inactive"  # and the webhook is lost
    payout = pay_out(seller, "failed")
    assert payout["failure"] == "insufficient_capabilities_for_transfer"
    wait_for(lambda: seller.api.get(ACCOUNT).json["status"], "restricted")
    account["capabilities"]["transfers"] = "active"
    market.operator().post_with_key(f"/admin/payouts/{payout['id']}/retry").expect(200)
    wait_for(lambda: payouts(seller)[0]["status"], "paid")
    assert len(stripe.find("transfer", destination=account["id"])) == 1

# -- second steps and webhooks ---------------------------------------------------------------------


def test_a_payment_is_captured_only_after_its_second_step(stripe, seller, buyer):
    stripe.loses_webhooks = True
    path = start_second_step(seller, buyer)
    early = buyer.api.post_with_key(f"{path}/confirm").expect(200)
    assert early["next_action"] == {"type": "redirect", "url": "https://bank.example/3ds"}
    stripe.finish_action(last_intent(stripe))
    buyer.api.post_with_key(f"{path}/confirm").expect(200)
    wait_for(lambda: len(buyer.orders()), 1)


def test_a_failed_second_step_is_shown_in_the_checkout(stripe, seller, buyer):
    checkout = buyer.check_out(seller.sell())
    buyer.try_to_pay(checkout, CARD_WITH_SECOND_STEP).expect_problem(402, "payment_action_required")
    stripe.finish_action(last_intent(stripe), succeeds=False)
    wait_for(lambda: buyer.get_checkout(checkout).get("decline_code"), "authentication_failed")


def cancel_payment(stripe, seller, buyer):
    buyer.api.post_with_key(f"{start_second_step(seller, buyer)}/cancel").expect(200)
    wait_for(lambda: stripe.find("payment_intent")[-1]["status"], "canceled")


def test_a_cancelled_payment_is_cancelled_at_stripe(stripe, seller, buyer):
    stripe.faults["cancel"] = FAULTS["503 before the effect"]
    cancel_payment(stripe, seller, buyer)


def test_a_webhook_before_the_answer_completes_the_purchase(node, stripe, seller, buyer):
    def send_only_webhook(carry_out):
        stripe.faults["payment_intents"] = send_only_webhook
        carry_out()

    stripe.faults["payment_intents"] = send_only_webhook
    buyer.buy(seller.sell())
    wait_until(lambda: stripe.faults.pop("payment_intents", None), "Stripe answers again")
    verify(node.admin)  # waits for the late answer
    assert (payment_of(buyer, stripe)["status"], len(buyer.orders())) == ("captured", 1)


def test_webhooks_reveal_refunds_and_chargebacks(stripe, seller, buyer):
    earn(seller, buyer)
    for amount in (100, 200, 400):  # more than one page
        stripe.refund_in_dashboard(last_intent(stripe), amount)
    wait_for(lambda: payment_of(buyer, stripe)["refunded"], euros(700))
    stripe.open_dispute(last_intent(stripe), "lost", 9300)
    wait_for(lambda: payment_of(buyer, stripe)["charged_back"], euros(9300))


def test_a_webhook_of_a_test_key_in_live_mode_has_no_effect(node, stripe, seller, buyer):
    earn(seller, buyer)
    stripe.wait_for_webhooks()
    verify(node.admin)
    stripe.loses_webhooks = True
    dispute = stripe.open_dispute(last_intent(stripe), "warning_needs_response")
    _, event = stripe.event("charge.dispute.created", dispute)
    secret = WEBHOOK_SECRETS["false"]
    for status, body in (stripe.post_webhook(json.dumps(event), "whsec_of_test_mode"),
                         stripe.post_webhook(json.dumps(event), secret, age_s=400)):
        assert (status, json.loads(body)["code"]) == (400, "invalid_signature")
    assert stripe.post_webhook(json.dumps(event | {"livemode": False}), secret)[0] == 204
    verify(node.admin)
    assert payment_of(buyer, stripe)["chargebacks"] == []

# -- methods of the Payment Element ----------------------------------------------------------------


def test_a_card_of_the_payment_element_is_captured_in_a_second_step(stripe, seller, buyer):
    buyer.pay(buyer.check_out(seller.sell()), stripe.confirmation_token())
    assert (last_intent(stripe)["capture_method"], last_intent(stripe)["status"]) == (
        "manual", "succeeded")


@pytest.mark.parametrize("method, code", [
    ("ideal", "payment_action_required"), ("bancontact", "payment_action_required"),
    ("paypal", "payment_action_required"), ("sepa_debit", "payment_pending")])
def test_a_method_that_captures_at_once_completes_the_purchase(stripe, seller, buyer, method, code):
    response = buyer.try_to_pay(buyer.check_out(seller.sell()), stripe.confirmation_token(method))
    assert response.json["code"] == code and buyer.orders() == []
    stripe.finish_action(last_intent(stripe))
    wait_for(lambda: len(buyer.orders()), 1)


def test_a_debit_is_limited_and_holds_its_earning(stripe, seller, buyer):
    def pay(price, method):
        checkout = buyer.check_out(seller.sell(price=euros(price), title=f"{method} {price}"))
        return buyer.try_to_pay(checkout, stripe.confirmation_token(method))

    assert pay(10_001, "sepa_debit").expect(402)["meta"]["decline_code"] == "debit_too_large"
    pay(10_001, "card").expect(200)
    pay(10_000, "sepa_debit").expect_problem(409, "payment_pending")
    stripe.finish_action(last_intent(stripe))
    wait_for(lambda: [one["recallable_until"] is not None for one in seller.orders("seller")],
             [True, False])


def test_the_rate_limit_of_one_endpoint_pauses_no_other_call(stripe, seller, buyer):
    stripe.faults["refunds"] = lambda _: (*error(429, "rate_limit"), "Retry-After: 60",
                                          "Stripe-Rate-Limited-Reason: endpoint-rate")
    refund(seller, earn(seller, buyer), 100)
    wait_for(lambda: payment_of(buyer, stripe)["refunded"], euros(100))
    assert not stripe.faults and buyer.buy(seller.sell())["status"] == "completed"


def test_a_failed_debit_sells_nothing(stripe, seller, buyer):
    buyer.try_to_pay(buyer.check_out(seller.sell()), stripe.confirmation_token("sepa_debit"))
    stripe.finish_action(last_intent(stripe), succeeds=False)
    wait_for(lambda: payment_of(buyer, stripe)["status"], "failed")
    assert buyer.orders() == []


def test_a_buyer_who_returns_from_the_bank_too_late_is_refunded_once(market, stripe, seller, buyer):
    def pay_just_before(carry_out):
        stripe.finish_action(intent)
        return carry_out()

    listing = seller.sell()
    checkout = buyer.check_out(listing)
    buyer.try_to_pay(checkout, stripe.confirmation_token("ideal"))
    intent, stripe.faults["cancel"] = last_intent(stripe), pay_just_before
    buyer.cancel_checkout(checkout)
    wait_for(lambda: intent["status"], "succeeded")
    verify(market.admin)
    market.person().buy(listing)
    stripe.check_books()
    assert [one["amount"] for one in stripe.find("refund", payment_intent=intent["id"])] == [4500]
    assert buyer.orders() == []

# -- disputes and fraud warnings -------------------------------------------------------------------


def test_staff_answer_a_chargeback_with_the_records_of_its_order(market, stripe, seller, buyer):
    listing = seller.sell(description="A scratch on the frame.", quantity=2,
                          delivery={"size": "small", "from": "DE"})
    checkout = buyer.check_out(listing)
    buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": RECIPIENT}).expect(200)
    [order] = buyer.pay(checkout)["order_ids"]
    assert last_intent(stripe)["description"] == f"Order {order[-8:-4]}-{order[-4:]}"
    seller.api.post(f"/v1/orders/{order}/ship",
                    {"carrier": "DHL", "tracking_number": "JJD0001"}).expect(200)
    seller.edit(seller.get_listing(listing), description="Flawless.")
    room = buyer.open_room(listing)
    for number in range(6):
        seller.send_message(room, f"{number} " + "größer " * 550)
    buyer.send_message(room, "It has arrived.\nThanks!")
    dispute = stripe.open_dispute(last_intent(stripe))
    wait_for(lambda: attention(market, last_intent(stripe)), ["chargeback"])

    support, body = market.staff("support"), {"provider_ref": dispute["id"]}
    path = f"/v1/admin/payments/{payment_of(buyer, stripe)['id']}/evidence"
    support.api.post_with_key(path, {"provider_ref": "du_other"}).expect(422)
    stripe.faults[dispute["id"]] = lambda _: error(400, None, message="It is past due.")
    assert "It is past due." in support.api.post_with_key(path, body).expect(409)["detail"]
    stripe.loses_webhooks = True
    for _ in range(2):
        support.api.post(path, body, key="the-same-answer-twice").expect(204)
    assert payment_of(buyer, stripe)["chargebacks"][0]["status"] == "under_review"
    support.api.post_with_key(path, body).expect_problem(409, "invalid_transition")

    sent = dispute["evidence"]
    assert (sent["shipping_carrier"], sent["shipping_tracking_number"]) == ("DHL", "JJD0001")
    assert sent["shipping_address"] == "Torstraße 1, 10119 Berlin, DE"
    assert "A scratch on the frame." in sent["product_description"]
    assert "seller: shipped\n" in sent["uncategorized_text"]
    assert sent["uncategorized_text"].endswith("buyer: It has arrived. Thanks!\n")
    records = market.staff("administrator").api.get_all("/v1/admin/audit-log")
    assert ("POST /v1/admin/payments/{id}/evidence", support.id) in [
        (one["action"], one["actor_id"]) for record in records for one in record["entries"]]


def test_an_inquiry_freezes_the_earning_and_reaches_staff(market, stripe, seller, buyer):
    earn(seller, buyer)
    inquiry = stripe.open_dispute(last_intent(stripe), "warning_needs_response")
    wait_for(lambda: balance(seller), (0, 9000, 0))
    wait_for(lambda: attention(market, last_intent(stripe)), ["inquiry"])
    assert payment_of(buyer, stripe)["chargebacks"][0]["respond_by"]
    stripe.change_dispute(inquiry, "warning_closed")
    wait_for(lambda: balance(seller), (0, 0, 9000))


def test_a_fraud_warning_freezes_the_earning_and_allows_a_refund(market, stripe, seller, buyer):
    order = earn(seller, buyer)
    stripe.warn_of_fraud(last_intent(stripe))
    wait_for(lambda: balance(seller), (0, 9000, 0))
    wait_for(lambda: attention(market, last_intent(stripe)), ["fraud_warning"])
    refund(seller, order, 10_000)
    wait_for(lambda: payment_of(buyer, stripe)["refunded"], euros(10_000))


def test_a_lost_dispute_can_still_be_won(stripe, seller, buyer):
    earn(seller, buyer)
    dispute = stripe.open_dispute(last_intent(stripe))
    for status, earning in ("under_review", (0, 9000, 0)), ("lost", (0, 0, 0)):
        stripe.change_dispute(dispute, status)
        wait_for(lambda: balance(seller), earning)
        stripe.check_books()
    stripe.change_dispute(dispute, "won")
    wait_for(lambda: sum(balance(seller)), 9000)


def test_a_prevented_dispute_that_took_the_money_ends_the_earning(stripe, seller, buyer):
    earn(seller, buyer)
    stripe.open_dispute(last_intent(stripe), "prevented")
    wait_for(lambda: (payment_of(buyer, stripe)["charged_back"], sum(balance(seller))),
             (euros(10_000), 0))

# -- Stripe's own software -------------------------------------------------------------------------


def test_the_official_package_verifies_our_signature():
    """The gateway's test checks that our code makes this signature."""
    source = (ROOT / "tests" / "gateway" / "api" / "money" / "payments_test.cpp").read_text()
    assert WebhookSignature.verify_header("{}", re.search(r"t=\d+,v1=\w{64}", source)[0], "key")


@pytest.fixture
def ask_stripe_mock():
    """A function that repeats a request at stripe-mock, and returns status and body."""
    program = find_tool("stripe-mock")
    port = free_port()
    command = [program, "-http-addr", f"127.0.0.1:{port}", "-https-addr", "127.0.0.1:0"]

    def ask(request):
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        try:
            connection.request(request.method, request.target, request.body or None,
                               request.headers | {"Authorization": "Bearer sk_test_example"})
        except ConnectionRefusedError:
            return None
        response = connection.getresponse()
        return response.status, json.load(response)

    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as mock:
        yield lambda request: wait_until(lambda: ask(request), "stripe-mock has started", 30)
        mock.kill()


def check_v2_parameters(module, name, value):
    """stripe-mock has no API v2, so the names are looked up in the types of Stripe's package."""
    for key, member in value.items():
        # The package is for the next version of the API, which has dropped this parameter.
        assert key in getattr(module, name).__annotations__ or key == "configurations", (name, key)
        if isinstance(member, dict) and key != "metadata":
            check_v2_parameters(module, name + key.title().replace("_", ""), member)


def test_stripe_mock_accepts_every_request(ask_stripe_mock, stripe, seller, buyer):
    """Of the requests of this file, it repeats one of each form."""
    trade(stripe, seller, buyer)
    return_payout(stripe, seller)
    cancel_payment(stripe, seller, buyer)
    stripe.check_books()
    forms = {(one.method, re.sub(r"_\w{32}", "", one.path), *one.form, one.status): one
             for one in other_requests + stripe.requests}
    for request in sorted(forms.values(), key=lambda one: one.path, reverse=True):
        assert "Stripe-Version" in request.headers
        if request.json:
            kind = request.path.split("/")[-1][:-1]
            module = importlib.import_module(f"stripe.params.v2.core._{kind}_create_params")
            name = kind.title().replace("_", "") + "CreateParams"
            check_v2_parameters(module, name, request.json)
        if request.path.startswith("/v2/"):
            continue
        if request.form.get("expand[1]") == "data.source.transfer":
            # Every source in stripe-mock is an application fee, which has no transfer to expand.
            assert "Transfer" in str(TransferReversal.__annotations__["transfer"])
            request.target = request.target.replace("data.source.transfer", "data.source")
        status, body = ask_stripe_mock(request)
        assert status == 200, (request, body)
        if "object" in (request.response or {}):
            # The samples of stripe-mock lack these two optional fields.
            invented = set(request.response) - set(body) - {"pending_reason", "secret"}
            assert not invented, f"the imitation has invented a field of {request.path}"
    request.target += "?misspelt=1"
    assert ask_stripe_mock(request)[0] == 400
