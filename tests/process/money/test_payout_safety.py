"""Real money goes only to a seller with a verified address, and to bank details of their own."""

import contextlib
import json
from collections.abc import Iterator

import pytest
from harness import books, payouts
from harness.codes import PASSWORD, Mailbox, confirm, receive_code
from harness.fake_stripe import API_KEY, TEST_KEY, FakeStripe
from harness.fake_stripe.steps import onboard, status_of
from harness.node import Node
from harness.payouts import ACCOUNT, balance, earn, pay_out, wait_for
from harness.story import Market, Person

# The hold after a new password ends by itself, so these tests leave it out.
OPTIONS = {"cluster.partitions": 2, "auth.payout_hold_ms": 0, "payouts.interval_ms": 7_776_000_000}


@contextlib.contextmanager
def run_with_stripe(key: str) -> Iterator[tuple[FakeStripe, Node]]:
    with FakeStripe(key, has_delays=False) as stripe, Node(stripe.node_options() | OPTIONS) as node:
        stripe.top_up(1_000_000)
        stripe.deliver_to(node.http)
        yield stripe, node


@pytest.fixture
def live() -> Iterator[tuple[FakeStripe, Market]]:
    with run_with_stripe(API_KEY) as (stripe, node):
        yield stripe, Market(node.http, node.admin)


def reset_password(person: Person) -> None:
    entry = receive_code(person, "/v1/auth/password/forgot", email=person.email)
    person.market.visitor().post(
        "/v1/auth/password/reset", entry | {"new_password": PASSWORD}).expect(204)
    person.use_session(person.log_in()[0])


def earn_without_payout(seller: Person) -> None:
    earn(seller, seller.market.person())
    wait_for(lambda: balance(seller), (0, 0, 9000))
    seller.market.operator().post_with_key("/admin/payouts/run").expect(202)
    books.verify(seller.market.admin)  # waits until nothing is in flight
    assert (payouts.payouts(seller), balance(seller)) == ([], (0, 0, 9000))


def test_live_payouts_need_a_verified_address_whatever_the_option_says() -> None:
    with FakeStripe() as stripe, Node(
            stripe.node_options() | OPTIONS | {"payouts.needs_verified_email": False}) as node:
        seller = Market(node.http, node.admin).seller()
        seller.api.post(ACCOUNT, {"country": "DE"}).expect_problem(403, "not_verified")
        confirm(seller, "verify_email")
        seller.api.post(ACCOUNT, {"country": "DE"}).expect(200)


def test_an_older_payout_account_waits_until_its_seller_has_verified_the_address() -> None:
    with run_with_stripe(TEST_KEY) as (stripe, node):
        seller = Market(node.http, node.admin).seller()
        started = seller.api.post(ACCOUNT, {"country": "DE"}).expect(200)
        stripe.fill_in_form(started["onboarding"]["url"])
        wait_for(lambda: status_of(seller), "active")
        # No request gives an unverified seller an account with live payments, so the mode changes.
        node.stop()
        identity = json.loads((node.data / "identity").read_text())
        (node.data / "identity").write_text(json.dumps(identity | {"payment_mode": "live"}))
        stripe.key, stripe.publishable_key, stripe.is_live = API_KEY, "pk_live_shop", True
        node.restart(stripe.node_options())

        earn_without_payout(seller)
        confirm(seller, "verify_email")
        assert pay_out(seller)["amount"]["amount"] == 9000


def test_an_intruders_bank_account_gets_nothing_after_a_reset() -> None:
    with Node(OPTIONS) as node:
        victim = Market(node.http, node.admin).seller()
        payouts.onboard(victim)  # by the intruder, who has signed up with the victim's address
        reset_password(victim)
        earn_without_payout(victim)
        assert victim.api.get("/v1/sandbox/bank").expect(200)["movements"] == []


def test_details_from_before_a_reset_are_paid_once_they_are_confirmed(
        live: tuple[FakeStripe, Market]) -> None:
    stripe, market = live
    seller = market.seller()
    account = onboard(stripe, seller, "DE")
    seller.api.post(f"{ACCOUNT}/discard").expect_problem(409, "invalid_transition")
    books.verify(market.admin)
    mailbox = Mailbox(market, seller.email)
    reset_password(seller)
    wait_for(lambda: status_of(seller), "restricted")
    mailbox.take("payout_account.updated")
    shown = seller.api.get(ACCOUNT).expect(200)
    assert shown["requirements"] == ["owner_confirmation"]
    assert shown["allowed_actions"] == ["onboard", "confirm", "discard"]

    # The provider's verdict is no confirmation, and a password alone is none either.
    stripe.set_standing(account)
    seller.api.post(f"{ACCOUNT}/refresh").expect(200)
    assert seller.api.post(f"{ACCOUNT}/confirm").status == 403
    earn_without_payout(seller)

    confirm(seller, "reauthenticate")
    assert seller.api.post(f"{ACCOUNT}/confirm").expect(200)["status"] == "active"
    pay_out(seller)
    assert stripe.sent_to_bank(account) == [9000]


def test_discarded_details_are_replaced_by_a_new_account(live: tuple[FakeStripe, Market]) -> None:
    stripe, market = live
    seller = market.seller()
    foreign = onboard(stripe, seller, "DE")
    reset_password(seller)
    wait_for(lambda: status_of(seller), "restricted")
    confirm(seller, "reauthenticate")
    discarded = seller.api.post(f"{ACCOUNT}/discard").expect(200)
    assert (discarded["status"], discarded["requirements"]) == ("closed", [])
    seller.api.post(f"{ACCOUNT}/confirm").expect(200)
    earn_without_payout(seller)

    own = onboard(stripe, seller, "DE")
    assert own["id"] != foreign["id"] and status_of(seller) == "active"
    assert stripe.sent_to_bank(foreign) == []
