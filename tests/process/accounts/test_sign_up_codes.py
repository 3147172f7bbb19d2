"""A market that sends real mail does not reveal which addresses have an account."""

import email
import email.policy
import re

import pytest

from harness.codes import PASSWORD, wrong
from harness.mail_server import MailServer
from harness.market import setup_link
from harness.node import free_port
from harness.story import Market

SMALL = {"cluster.partitions": 2}
SIGN_UP = "/v1/auth/signup"


@pytest.fixture
def smtp(tmp_path):
    with MailServer(tmp_path) as server:
        yield server


def sign_up(market, address, **more):
    body = {"email": address, "password": PASSWORD, "display_name": "Ida"} | more
    return market.post_form(SIGN_UP, body)


def receive_code(market, smtp, address):
    """Returns the response to the request for a code, and the entry for the sign-up."""
    body = {"purpose": "sign_up", "email": address}
    sent = market.visitor().post("/v1/auth/otp", body).expect(202)
    while True:
        mail = email.message_from_bytes(smtp.take(), policy=email.policy.default)
        if mail["To"] == address and (code := re.match(r"\d{6}", mail["Subject"])):
            return sent, {"otp_id": sent.pop("otp_id"), "code": code[0]}


def refusal_of(response):
    return {name: response.json.get(name) for name in ("status", "code", "detail", "meta")}


def test_a_sign_up_answers_alike_until_the_code_is_right(start_node, smtp):
    node = start_node(SMALL)
    market = Market(node.http, node.admin)
    assert not market.visitor().get("/v1/auth/methods").json["signup_needs_code"]
    addresses = market.person().email, "stranger@example.org"
    node.stop()
    node.restart(smtp.options)

    known, unknown = (refusal_of(sign_up(market, one)) for one in addresses)
    assert known == unknown and known["code"] == "not_verified"
    assert market.visitor().get("/v1/auth/methods").json["signup_needs_code"]
    sent, entries = zip(*(receive_code(market, smtp, one) for one in addresses), strict=True)
    assert sent[0] == sent[1]
    attempts = list(zip(addresses, entries, strict=True))
    known, unknown = (refusal_of(sign_up(market, one, **wrong(entry))) for one, entry in attempts)
    assert known == unknown and known["code"] == "invalid_otp"

    sign_up(market, addresses[0], **entries[0]).expect_problem(409, "already_exists")
    created = sign_up(market, addresses[1], **entries[1]).expect(201)
    assert created["user"]["verification"]["email_verified"]


def test_the_code_of_one_address_says_nothing_about_another(start_node, smtp):
    node = start_node(SMALL | smtp.options)
    market = Market(node.http, node.admin)
    for address in market.person().email, "stranger@example.org":
        entry = receive_code(market, smtp, "curious@example.org")[1]
        sign_up(market, address, **entry).expect_problem(401, "invalid_otp")


def test_only_the_first_owner_signs_up_while_the_mail_server_is_down(start_node):
    node = start_node(SMALL | {"mail.url": f"smtp://127.0.0.1:{free_port()}"})
    market, token = Market(node.http, node.admin), setup_link(node).partition("#")[2]
    sign_up(market, "eve@example.org", invitation=token[::-1]).expect_problem(403, "not_verified")
    owner = sign_up(market, "olivia@example.org", invitation=token).expect(201)["user"]
    roles = {"roles": ["administrator"]}
    market.operator().put(f"/admin/users/{owner['id']}/roles", roles).expect(200)
    sign_up(market, "eve@example.org", invitation=token).expect_problem(403, "not_verified")
