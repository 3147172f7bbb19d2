"""Sign-in by OpenID Connect: with a real provider, and with one that forges its tokens."""

import base64
import http.client
import json
import time
from urllib.parse import parse_qsl, urljoin, urlsplit

import pytest
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256

from harness.client import Client
from harness.codes import Mailbox, confirm, receive_code
from harness.identity_provider import node_with_provider
from harness.proof_of_work import prove_work
from harness.receiver import Receiver, respond_with
from harness.safeguards import lift, set_safeguards
from harness.story import PASSWORD

LOGIN = "/v1/auth/login/oidc"


@pytest.fixture(scope="module")
def node():
    with node_with_provider() as running:
        yield running


def visit(market, person):
    """Follows the provider's redirects, and returns the body that finishes the flow."""
    started = market.visitor().post("/v1/auth/oidc").expect(200)
    url, cookies = urlsplit(started["url"]), {"person": person}
    while url.netloc != market.http:
        connection = http.client.HTTPConnection(url.netloc)
        connection.request("GET", f"{url.path}?{url.query}",
                           headers={"Cookie": "; ".join(map("=".join, cookies.items()))})
        response = connection.getresponse()
        assert response.status in (302, 303), response.read()
        cookies.update(line.split(";")[0].split("=", 1)
                       for line in response.headers.get_all("Set-Cookie", []))
        url = urlsplit(urljoin(url.geturl(), response.headers["Location"]))
    query = dict(parse_qsl(url.query))
    return {"flow": started["flow"], "code": query["code"], "state": query["state"]}


def test_the_first_sign_in_creates_a_verified_account(market):
    api, first = market.visitor(), visit(market, "ida@example.org")
    user = api.post(LOGIN, first | {"time_zone": "Europe/Oslo"}).expect(201)["user"]
    assert user["time_zone"] == "Europe/Oslo"
    assert user["display_name"] == "Ida" and user["verification"]["email_verified"]
    api.post(LOGIN, first).expect_problem(403, "forbidden")
    assert api.post(LOGIN, visit(market, user["email"])).expect(200)["user"]["id"] == user["id"]
    api.post("/v1/auth/login", {"email": user["email"], "password": "x"}).expect(401)
    api.post(LOGIN, visit(market, "unverified@example.org")).expect_problem(403, "not_verified")


def test_neither_a_reserved_name_nor_the_proof_of_work_ends_a_sign_up(node, market, request):
    request.addfinalizer(lambda: lift(node, "forms_per_hour"))
    set_safeguards(node, forms_per_hour=0)
    api, email = market.visitor(), "support@example.org"
    step = api.post(LOGIN, visit(market, email)).expect_problem(403, "not_verified")["meta"]
    mailbox = Mailbox(market, email)
    sent = api.post("/v1/auth/otp", {"purpose": "sign_up", "email": email}).expect(202)
    form = "/v1/auth/signup/oidc", step | {
        "otp_id": sent["otp_id"], "code": mailbox.code(), "display_name": "Support"}
    api.post_with_key(*form).expect_problem(403, "work_required")
    user = api.post_with_key(*form, headers=prove_work(api)).expect(201)["user"]
    assert api.get(f"/v1/users/{user['id']}").expect(200)["display_name"].startswith("#")
    api.post(LOGIN, visit(market, email)).expect(200)


@pytest.mark.parametrize("field", ["code", "state", "flow"])
def test_the_parts_of_two_flows_do_not_mix(market, field):
    mixed = visit(market, "thief@example.org") | {field: visit(market, "victim@example.org")[field]}
    market.visitor().post(LOGIN, mixed).expect_problem(403, "forbidden")


def test_only_the_owner_links_an_account_and_a_reset_unlinks_it(market, buyer, seller):
    def sign_in():
        return market.visitor().post(LOGIN, visit(market, buyer.email))

    sign_in().expect_problem(409, "already_exists")
    buyer.api.put("/v1/me/oidc", visit(market, buyer.email)).expect(204)
    seller.api.put("/v1/me/oidc", visit(market, buyer.email)).expect_problem(409, "already_exists")
    assert sign_in().expect(200)["user"]["id"] == buyer.id
    confirm(buyer, "verify_email")
    buyer.api.put("/v1/me/two-steps", {"enabled": True}).expect(204)
    sign_in().expect(202)
    entry = receive_code(buyer, "/v1/auth/password/forgot", email=buyer.email)
    buyer.api.post("/v1/auth/password/reset", entry | {"new_password": PASSWORD}).expect(204)
    sign_in().expect_problem(409, "already_exists")


def test_an_id_token_with_any_flaw_is_refused(start_node):
    def encode(value):
        data = value if isinstance(value, bytes) else json.dumps(value).encode()
        return base64.urlsafe_b64encode(data).decode().rstrip("=")

    own_key, other_key = (rsa.generate_private_key(65537, 2048) for _ in range(2))
    modulus = own_key.public_key().public_numbers().n.to_bytes(256, "big")
    with Receiver() as provider:
        url = provider.url()
        api = Client(start_node({"oidc.issuer": url, "oidc.client_id": "shop"}).http)

        def serve(**more):
            provider.behaviour = respond_with(200, body=json.dumps({
                "issuer": url, "authorization_endpoint": url, "token_endpoint": url,
                "jwks_uri": url, "keys": [{"kty": "RSA", "n": encode(modulus), "e": "AQAB"}],
            } | more).encode())

        def sign_in(key=own_key, alg="RS256", **other):
            serve()
            started = api.post("/v1/auth/oidc").expect(200)
            query = dict(parse_qsl(urlsplit(started["url"]).query))
            text = encode({"alg": alg}) + "." + encode({
                "iss": url, "aud": ["shop"], "sub": "1", "exp": int(time.time()) + 60,
                "nonce": query["nonce"], "email": "a@example.org", "email_verified": True} | other)
            signature = key.sign(text.encode(), padding.PKCS1v15(), SHA256())
            serve(id_token=f"{text}.{encode(signature)}")
            return api.post(LOGIN, {"flow": started["flow"], "code": "1", "state": query["state"]})

        for name, value in {"key": other_key, "alg": "none", "iss": "https://other.example",
                            "aud": "other", "azp": "other", "nonce": "other", "sub": None,
                            "exp": int(time.time()) - 61, "nbf": int(time.time()) + 999}.items():
            assert sign_in(**{name: value}).status == 502, name
        sign_in().expect(201)
        for flaw in {"issuer": "https://other.example"}, {"authorization_endpoint": "javascript:1"}:
            serve(**flaw)
            api.post("/v1/auth/oidc").expect_problem(502, "provider_error")
