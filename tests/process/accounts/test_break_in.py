"""Somebody else signs in with the password, and the owner then changes it."""

import copy

import pytest
from harness import payouts
from harness.client import Client
from harness.codes import Mailbox, confirm, fresh_phone
from harness.node import Node
from harness.payouts import wait_for
from harness.provider_imitations import Provider, follow
from harness.receiver import Receiver
from harness.story import PASSWORD
from harness.waiting import wait_until

CHANGE = {"current_password": PASSWORD, "new_password": "a bicycle for two"}


@pytest.fixture(scope="module")
def node():
    with Provider() as provider:
        with Node(provider.options() | {"providers.allow_private_addresses": True}) as running:
            yield running


@pytest.fixture
def intruder(seller):
    second = copy.copy(seller)
    second.api = seller.log_in()[1]
    return second


def test_a_webhook_endpoint_gets_no_sale_after_a_new_password(seller, intruder, buyer):
    with Receiver() as receiver:
        hook = {"url": receiver.url(), "types": ["order.*"]}
        path = "/v1/webhook-endpoints"
        path += "/" + intruder.api.post_with_key(path, hook).expect(201)["id"]
        mailbox = Mailbox(seller.market, seller.email)
        seller.api.post("/v1/me/password", CHANGE).expect(204)
        wait_for(lambda: seller.api.get(path).json["disabled_reason"], "password_changed")
        text = mailbox.take("user.password_changed")["text"]
        for ended in "webhooks", "API keys", "phone number", "payout account":
            assert ended in text
        buyer.buy(seller.sell())
        wait_until(lambda: seller.api.get(path).json["open_deliveries"], "the sale is held back")
        assert receiver.received == []


def test_a_phone_gets_only_a_warning_after_a_new_password(market, seller, intruder, buyer):
    confirm(intruder, "change_phone", phone=(phone := fresh_phone()))
    chosen = {"phone": phone, "channels": {"orders": ["email", "sms"], "account": ["email"]}}
    intruder.api.put("/v1/me/notification-preferences", chosen).expect(200)
    sms, mail = Mailbox(market, phone), Mailbox(market, seller.email)
    buyer.buy(seller.sell())
    sms.take("order.placed")
    mail.take("order.placed")
    seller.api.post("/v1/me/password", CHANGE).expect(204)
    sms.take("contact.removed")
    buyer.buy(seller.sell())
    mail.take("order.placed")
    assert [one["type"] for one in Mailbox(market, phone).seen].count("order.placed") == 1
    confirm(market.person(), "change_phone", phone=phone)


def test_keys_provider_and_deletion_end_with_a_new_password(market, seller, intruder):
    program = Client(market.http, intruder.create_key("listings:read")["secret"])
    intruder.api.put("/v1/me/oidc", follow(market.visitor())).expect(204)
    intruder.api.delete("/v1/me").expect(202)
    program.get("/v1/me/listings").expect(200)
    seller.api.post("/v1/me/password", CHANGE).expect(204)
    assert not seller.api.get("/v1/me/sign-in").json["has_provider"]
    wait_for(lambda: program.get("/v1/me/listings").status, 401)
    wait_for(lambda: seller.api.get("/v1/me/deletion").json["status"], "none")


def test_a_stolen_password_alone_does_not_remove_what_took_a_code(seller):
    confirm(seller, "verify_email")
    seller.create_key("listings:read")
    seller.use_session(seller.log_in()[0])
    seller.api.post("/v1/me/password", CHANGE).expect_problem(403, "proof_required")
    confirm(seller, "reauthenticate")
    seller.api.post("/v1/me/password", CHANGE).expect(204)


def test_each_onboarding_link_is_announced_to_the_owner(market, seller, intruder):
    mailbox = Mailbox(market, seller.email)
    for person in seller, intruder:
        link = person.api.post(payouts.ACCOUNT).expect(200)["onboarding"]["url"]
        assert link not in mailbox.take("payout_account.link_created")["text"]
