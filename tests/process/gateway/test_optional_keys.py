"""Routes that require no Idempotency-Key honour one."""

from harness.client import fresh_key
from harness.story import PASSWORD, euros


def twice(api, method, path, body=None, **more):
    key = fresh_key()
    first, again = (api.call(method, path, body, key=key, **more) for _ in range(2))
    made = first.expect(200, 201, 202, 204)
    assert (again.status, again.body, again.etag) == (first.status, first.body, first.etag), path
    assert again.replayed and not first.replayed, path
    return made


def make_offer(seller, buyer):
    path = f"/v1/listings/{seller.sell()['id']}/offers"
    return "/v1/offers/" + buyer.api.post_with_key(path, {"amount": euros(3800)}).expect(201)["id"]


def test_a_retry_with_if_match_is_no_conflict(seller, buyer):
    offer = make_offer(seller, buyer)
    twice(seller.api, "POST", f"{offer}/accept", if_match=seller.api.get(offer).etag)


def test_a_late_retry_does_not_replace_a_counteroffer(seller, buyer):
    offer, key = make_offer(seller, buyer), fresh_key()
    first = seller.api.post(f"{offer}/counter", {"amount": euros(4200)}, key=key).expect(200)
    latest = buyer.api.post(f"{offer}/counter", {"amount": euros(4000)}, key=key).expect(200)
    assert seller.api.post(f"{offer}/counter", {"amount": euros(4200)}, key=key).json == first
    assert buyer.api.get(offer).json == latest


def test_many_kinds_of_changes_are_replayed(market, seller, buyer):
    item = seller.draft()["id"]
    listing = f"/v1/listings/{item}"
    twice(seller.api, "PATCH", listing, {"title": "Red bicycle"})
    twice(seller.api, "POST", f"{listing}/publish")
    twice(buyer.api, "PUT", f"/v1/me/wishlist/{item}", {})
    twice(buyer.api, "DELETE", f"/v1/me/wishlist/{item}")
    twice(buyer.api, "POST", "/v1/carts")
    twice(seller.api, "POST", f"{listing}/pause")
    twice(seller.api, "DELETE", listing)
    twice(seller.api, "POST", "/v1/me/seller/vacation", {})
    twice(seller.api, "DELETE", "/v1/me/seller/vacation")
    twice(buyer.api, "PATCH", "/v1/me", {"display_name": "Bea"})
    twice(buyer.api, "DELETE", "/v1/me")
    twice(buyer.api, "POST", "/v1/me/deletion/cancel")
    link = twice(market.staff("administrator").api, "POST", "/v1/admin/staff-invitations",
                 {"email": buyer.email, "role": "support"})
    twice(buyer.api, "POST", "/v1/staff-invitations/accept", {"token": link["url"].split("#")[1]})
    twice(market.operator(), "PUT", f"/admin/users/{buyer.id}/roles", {"roles": []})


def test_only_the_same_request_passes_a_check_that_it_has_passed_before(buyer):
    body = {"current_password": PASSWORD, "new_password": "seven green tandems uphill"}
    twice(buyer.api, "POST", "/v1/me/password", body)
    buyer.api.post_with_key("/v1/me/password", body).expect_problem(422, "validation_failed")


def test_another_body_and_a_malformed_key_run(buyer):
    for key in fresh_key(), "k" * 256:
        for name in "Bea", "Cleo":
            assert not buyer.api.patch("/v1/me", {"display_name": name}, key=key).replayed
            assert buyer.me()["display_name"] == name


def test_a_sign_in_is_never_replayed(market, buyer):
    body, key = {"email": buyer.email, "password": PASSWORD}, fresh_key()
    first, again = (market.visitor().post("/v1/auth/login", body, key=key) for _ in range(2))
    assert first.expect(200)["access_token"] != again.expect(200)["access_token"]
