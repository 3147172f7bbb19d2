"""A public operation says when it has answered a caller with a token as a visitor."""

from harness.client import Client

HAS_SHIFTED_CLOCK = True
APP = "https://app.example"
OPTIONS = {"http.origins": APP}
TOKEN_LIFETIME_AND_SKEW = 400


def marks_of(response):
    return response.status, response.field("Token-Ignored"), response.field("Cache-Control")


def test_every_response_to_an_expired_token_says_so_and_is_not_stored(market, clock, seller):
    draft, public = (f"/v1/listings/{one['id']}" for one in (seller.draft(), seller.sell()))
    assert marks_of(seller.api.get(draft)) == (200, None, "no-store")
    clock.advance(TOKEN_LIFETIME_AND_SKEW)

    shown, profile = seller.api.get(public), f"/v1/users/{seller.id}"
    assert marks_of(shown) == (200, "expired", "no-store")
    for response, status in [
        (seller.api.get(draft), 404),
        (seller.api.head(draft), 404),
        (seller.api.get(profile, headers={"If-None-Match": seller.api.get(profile).etag}), 304),
        (seller.api.get(f"{public}?colour=red"), 400),
        (seller.api.get("/v1/listings"), 200),
    ]:
        assert marks_of(response) == (status, "expired", "no-store"), response
    assert marks_of(market.visitor().get(public)) == (200, None, "public, no-cache")
    assert marks_of(market.visitor().get(draft)) == (404, None, "no-store")
    assert marks_of(seller.api.get("/v1/me")) == (401, None, "no-store")


def test_other_tokens_that_are_ignored_have_their_own_values(market, seller):
    draft = f"/v1/listings/{seller.draft()['id']}"
    session, signed_out = seller.log_in()
    market.visitor().post("/v1/auth/logout", {"refresh_token": session["refresh_token"]})
    without_scope = Client(market.http, seller.create_key("orders:read")["secret"])
    for response, value in [
        (signed_out.get(draft), "revoked"),
        (market.visitor().get(draft, headers={"Cookie": "access_token=damaged"}), "invalid"),
        (without_scope.get(draft), "not_permitted"),
    ]:
        assert marks_of(response) == (404, value, "no-store")
    assert marks_of(without_scope.get("/v1/listings")) == (
        200, "not_permitted", "private, no-cache")
    assert marks_of(Client(market.http, "damaged").get(draft)) == (401, None, "no-store")


def test_a_page_of_another_origin_can_read_the_header(market):
    response = market.visitor().get("/v1/listings", headers={"Origin": APP})
    assert "Token-Ignored" in response.field("Access-Control-Expose-Headers").split(", ")


def test_the_pages_of_the_shop_never_have_the_header(market, clock, seller):
    clock.advance(TOKEN_LIFETIME_AND_SKEW)
    for client in seller.api, market.visitor():
        headers = {"Authorization": f"Bearer {client.token}"} if client.token else {}
        assert marks_of(client.exchange("GET", "/", None, headers))[:2] == (200, None)
