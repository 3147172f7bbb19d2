"""Sign-in with imitations of Microsoft, Apple, Okta and Zitadel."""

import types

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519
from harness.client import fresh_key
from harness.codes import receive_code, wrong
from harness.node import Node, free_port, run_program
from harness.provider_imitations import KEYS, Apple, Microsoft, Okta, Zitadel, follow
from harness.safeguards import lift
from harness.story import Market
from harness.waiting import wait_until

LOGIN, SIGN_UP = "/v1/auth/login/oidc", "/v1/auth/signup/oidc"


class Shop:
    def __init__(self, provider, node):
        self.provider, self.node = provider, node
        self.market = Market(node.http, node.admin)
        self.api = self.market.visitor()
        lift(node, "forms_per_hour")

    def sign_in(self, **claims):
        self.provider.more_claims = claims
        response = follow(self.api)
        if name := response.pop("name", None):
            response["display_name"] = name
        return self.api.post(LOGIN, response)

    def code_for(self, email):
        visitor = types.SimpleNamespace(market=self.market, api=self.api)
        return {"email": email} | receive_code(visitor, purpose="sign_up", email=email)

    def expect_log(self, event, cause):
        wait_until(lambda: any(event in line and cause in line
                               for line in self.node.log_text().splitlines()),
                   f"the log has {event} with {cause}", show=self.node.log_tail)


@pytest.fixture(scope="module")
def running():
    shops = {}
    yield shops
    for shop in shops.values():
        shop.node.discard()
        shop.provider.__exit__()


@pytest.fixture
def shop_with(running, tmp_path):
    """Returns the one shop of a provider, where a new person is about to sign in."""

    def find(kind):
        if kind not in running:
            provider = Apple(tmp_path) if kind is Apple else kind()
            running[kind] = Shop(provider, Node(provider.options()).start())
        running[kind].provider.person = f"{fresh_key()}@example.org"
        return running[kind]

    return find


@pytest.mark.parametrize("kind, name", [(Apple, "Ida Bergström"), (Okta, "Ida Berg"),
                                        (Zitadel, "Ida Berg")])
def test_a_provider_that_verifies_the_address_creates_the_account(shop_with, kind, name):
    shop = shop_with(kind)
    user = shop.sign_in().expect(201)["user"]
    assert (user["email"], user["display_name"]) == (shop.provider.person, name)
    assert user["verification"]["email_verified"]
    assert shop.sign_in().expect(200)["user"]["id"] == user["id"]


def test_a_code_verifies_the_address_of_a_person_from_microsoft(shop_with):
    shop = shop_with(Microsoft)
    meta = shop.sign_in().expect_problem(403, "not_verified")["meta"]
    assert meta["email"] == shop.provider.person
    token, key = {"signup_token": meta["signup_token"]}, fresh_key()
    body = token | shop.code_for(meta["email"])
    shop.api.post_with_key(SIGN_UP, wrong(body)).expect_problem(401, "invalid_otp")
    shop.api.post_with_key(SIGN_UP, body | {"signup_token": body["otp_id"]}).expect(403)
    user = shop.api.post(SIGN_UP, body, key=key).expect(201)["user"]
    assert user["display_name"] == "Ida Berg" and user["verification"]["email_verified"]
    assert shop.api.post(SIGN_UP, body, key=key).replayed
    assert shop.sign_in().expect(200)["user"]["id"] == user["id"]
    second = token | shop.code_for("second@example.org")
    shop.api.post_with_key(SIGN_UP, second).expect_problem(409, "already_exists")


def test_a_code_for_one_address_verifies_no_other_and_joins_no_account(shop_with):
    shop = shop_with(Microsoft)
    meta = shop.sign_in(email=None).expect_problem(403, "not_verified")["meta"]
    assert meta["email"] == ""
    token = {"signup_token": meta["signup_token"]}
    other = token | shop.code_for("own@example.org") | {"email": "other@example.org"}
    shop.api.post_with_key(SIGN_UP, other).expect_problem(401, "invalid_otp")
    taken = token | shop.code_for(shop.market.person().email)
    shop.api.post_with_key(SIGN_UP, taken).expect_problem(409, "already_exists")
    shop.api.post_with_key(SIGN_UP, token | shop.code_for("own@example.org")).expect(201)


def test_the_tenants_of_microsoft_are_kept_apart(shop_with, monkeypatch):
    shop, other = shop_with(Microsoft), "9188040d-6c67-4c5b-b112-36a304b66dad"
    shop.sign_in(xms_edov=False).expect_problem(403, "not_verified")
    shop.sign_in(xms_edov=True).expect(201)
    shop.sign_in(tid=other).expect_problem(502, "provider_error")
    shop.expect_log("oidc_failed", "has the iss")
    shop.sign_in(tid="{tenantid}/").expect_problem(502, "provider_error")
    shop.expect_log("oidc_failed", "as its tid")
    monkeypatch.setattr(shop.provider, "key_tenant", other)
    shop.sign_in().expect_problem(502, "provider_error")
    shop.expect_log("oidc_failed", "no signature")
    monkeypatch.setattr(shop.provider, "tenant", other)
    shop.sign_in().expect_problem(403, "not_verified")  # the same subject, but another person


@pytest.mark.parametrize("azp", [None, "328859038232151180@wiki"])
def test_a_token_for_several_clients_must_name_the_shop_as_its_recipient(shop_with, azp):
    shop = shop_with(Zitadel)
    shop.sign_in(azp=azp).expect_problem(502, "provider_error")
    shop.expect_log("oidc_failed", "as its azp")


@pytest.mark.parametrize("algorithm", ["ES256", "EdDSA"])
def test_a_token_may_be_signed_with_an_elliptic_curve(shop_with, monkeypatch, algorithm):
    shop = shop_with(Zitadel)
    monkeypatch.setattr(shop.provider, "algorithm", algorithm)
    shop.sign_in().expect(201)
    keys = shop.provider.serve_keys()
    monkeypatch.setattr(shop.provider, "serve_keys", lambda *_: keys)
    key = KEYS[algorithm]
    monkeypatch.setitem(KEYS, algorithm,
                        ed25519.Ed25519PrivateKey.generate() if algorithm == "EdDSA" else
                        ec.generate_private_key(key.curve))
    shop.sign_in().expect_problem(502, "provider_error")


@pytest.mark.parametrize("kind", [Microsoft, Apple, Okta, Zitadel])
def test_each_refusal_of_a_provider_is_logged_with_its_cause(shop_with, monkeypatch, kind):
    shop = shop_with(kind)
    provider, response = shop.provider, follow(shop.api)
    response.pop("name", None)
    provider.grants.clear()
    shop.api.post(LOGIN, response).expect_problem(403, "forbidden")
    shop.expect_log("oidc_refused", ": ".join(provider.wrong_code[1:]))

    with monkeypatch.context() as patch:
        patch.setattr(provider, "denial", {"error": "access_denied",
                                           "error_description": "Not assigned.\r\nTrace ID: 7"})
        denied = follow(shop.api)
    shop.api.post("/v1/auth/oidc/refusal", denied | {"state": "other"}).expect(403)
    shop.api.post("/v1/auth/oidc/refusal", denied).expect(204)
    shop.expect_log("oidc_refused", "access_denied: Not assigned.")

    monkeypatch.setattr(provider, "client_secret", "another")
    monkeypatch.setattr(provider, "key", KEYS["ES256"], raising=False)
    shop.sign_in().expect_problem(502, "provider_error")
    shop.expect_log("oidc_failed", ": ".join(provider.wrong_client[1:]))
    assert kind is Apple or kind.client_secret not in shop.node.log_text()


def test_a_posted_response_leads_only_to_the_shop(shop_with):
    api, path = shop_with(Apple).api, "/v1/auth/oidc/callback"
    posted = api.post(path, b"code=a%0D%0Ab&id_token=x&&user=%7B&state=%23")
    assert posted.field("Location") == (
        f"http://{api.address}/sign-in/provider#code=a%0D%0Ab&name=&state=%23")
    api.post(path, b"code=%zz").expect_problem(400, "malformed_request")
    api.post(path, b"code=" + b"a" * 8192).expect_problem(413, "payload_too_large")


def test_a_node_does_not_start_with_a_wrong_key_for_apple(tmp_path):
    (key := tmp_path / "key.p8").write_text("no key")
    with Okta() as provider:
        words = ["serve", "--data-dir", tmp_path / "data", f"--oidc.issuer={provider.issuer}",
                 f"--http=127.0.0.1:{free_port()}", f"--admin=127.0.0.1:{free_port()}",
                 "--links.port=0", "--oidc.client_id=shop", f"--oidc.apple_key_file={key}"]
        for more, cause in ([], "together"), (
                ["--oidc.apple_team_id=T", "--oidc.apple_key_id=K"], "is not a .p8 key"):
            status, _, errors = run_program(*words, *more)
            assert status == 2 and cause in errors
