"""The checks that an operator can put before a new account."""

import base64

import pytest
from standardwebhooks import Webhook

from harness.books import verify
from harness.client import Client
from harness.codes import Mailbox, wrong
from harness.receiver import Receiver, respond_with
from harness.story import PASSWORD, Market

SECRET = "whsec_" + base64.b64encode(bytes(32)).decode()


def sign_up(node, email, **more):
    body = {"email": email, "password": PASSWORD, "display_name": "Ada"} | more
    return Client(node.http).post("/v1/auth/signup", body, key=email)


def reason(response):
    return response.expect_problem(403, "signup_denied")["meta"]["reason"]


def test_an_invitation_admits_one_account_of_an_allowed_domain(start_node):
    node = start_node({"signup.require_invitation": True, "signup.denied_domains": "Spam.example"})
    invitation = Client(node.admin).post("/admin/invitations").expect(201)["invitation"]
    assert reason(sign_up(node, "a@example.org")) == "invitation"
    assert reason(sign_up(node, "a@example.org", invitation=invitation[:-4])) == "invitation"
    for email in "a@SPAM.example", "a@mail.spam.example":
        assert reason(sign_up(node, email, invitation=invitation)) == "domain"
    for _ in range(2):
        session = sign_up(node, "a@nospam.example", invitation=invitation).expect(201)
    sign_up(node, "b@example.org", invitation=invitation).expect_problem(409, "already_exists")
    change = {"purpose": "change_email", "email": "a@spam.example"}
    api = Client(node.http, session["access_token"])
    assert reason(api.post("/v1/auth/otp", change)) == "domain"


def test_an_invitation_can_be_revoked_until_it_is_used(start_node):
    node = start_node({"signup.require_invitation": True})
    operator = Client(node.admin)
    leaked, used = (operator.post("/admin/invitations").expect(201)["invitation"] for _ in range(2))

    def revoke(invitation):
        return operator.post("/admin/invitations/revoke", {"invitation": invitation})

    for _ in range(2):
        revoke(leaked).expect(204)
    assert reason(sign_up(node, "a@example.org", invitation=leaked)) == "invitation"
    session = sign_up(node, "a@example.org", invitation=used).expect(201)
    revoke(used).expect_problem(409, "invalid_transition")
    Client(node.http, session["access_token"]).get("/v1/me").expect(200)
    revoke(used[:-4]).expect_problem(404, "not_found")
    verify(node.admin)


def test_a_required_code_must_have_gone_to_the_new_address(start_node):
    node = start_node({"signup.require_code": True})
    mailbox = Mailbox(Market(node.http, node.admin), "a@example.org")

    def receive():
        body = {"purpose": "sign_up", "email": "a@example.org"}
        sent = Client(node.http).post("/v1/auth/otp", body).expect(202)
        return {"otp_id": sent["otp_id"], "code": mailbox.code()}

    sign_up(node, "a@example.org").expect_problem(403, "not_verified")
    sign_up(node, "b@example.org", **receive()).expect_problem(401, "invalid_otp")
    entry = receive()
    sign_up(node, "a@example.org", **wrong(entry)).expect_problem(401, "invalid_otp")
    assert sign_up(node, "a@example.org", **entry).json["user"]["verification"]["email_verified"]
    assert sign_up(node, "a@example.org", **entry).replayed


@pytest.mark.parametrize("default, status", [("allow", 201), ("deny", 502)])
def test_a_signed_hook_decides_or_else_the_default(start_node, default, status):
    with Receiver() as hook:
        node = start_node({"signup.hook_url": hook.url(), "signup.hook_secret": SECRET,
                           "signup.hook_timeout_ms": 1000, "signup.hook_default": default})
        hook.behaviour = respond_with(200, body=b'{"allow": false}')
        assert reason(sign_up(node, "a@example.org")) == "hook"
        hook.behaviour = respond_with(200, body=b'{"allow": true}')
        sign_up(node, "a@example.org").expect(201)
        asked = hook.received[0]
        assert Webhook(SECRET).verify(asked.body, asked.headers)["email"] == "a@example.org"
        failures = {"error": respond_with(500), "nonsense": respond_with(200, body=b"yes"),
                    "silence": lambda client: client.recv(1)}
        for name, behaviour in failures.items():
            hook.behaviour = behaviour
            sign_up(node, f"{name}@example.org").expect(status)
