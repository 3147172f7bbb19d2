"""Routes that require no Idempotency-Key honour one."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.client import Client, fresh_key
from harness.story import PASSWORD, euros

REUSED = 422, "idempotency_key_reused"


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


def test_another_request_under_a_used_key_is_refused(seller):
    listing, key = seller.sell(language="de"), fresh_key()
    path, body = f"/v1/listings/{listing['id']}", {"price": euros(9000), "title": "Red bicycle"}
    first = seller.api.patch(path, body, key=key)
    changed = first.expect(200)
    seller.api.patch(path, body | {"price": euros(900)}, key=key).expect_problem(*REUSED)
    seller.api.patch(f"{path}?remove=language", body, key=key).expect_problem(*REUSED)
    seller.api.patch(path, body, key=key, if_match=first.etag).expect_problem(*REUSED)
    assert seller.api.get(path).json == changed
    reworded = {"description": None} | dict(reversed(body.items()))
    assert seller.api.patch(path, reworded, key=key).replayed


def test_a_handler_that_refuses_first_names_the_used_key(buyer):
    key, body = fresh_key(), {"current_password": PASSWORD, "new_password": "seven green tandems"}
    buyer.api.post("/v1/me/password", body, key=key).expect(200, 204)
    other = body | {"new_password": "eight yellow tandems"}
    buyer.api.post("/v1/me/password", other, key=key).expect_problem(*REUSED)


def test_another_chat_message_under_a_used_key_is_refused(seller, buyer):
    room, key = buyer.open_room(seller.sell()), fresh_key()
    path, body = f"/v1/rooms/{room['id']}/messages", {"client_msg_id": "a", "text": "Hello"}
    first = buyer.api.post(path, body, key=key).expect(201)
    buyer.api.post(path, body | {"client_msg_id": "b"}, key=key).expect_problem(*REUSED)
    for again in key, fresh_key(), None:
        assert buyer.api.post(path, body, key=again).expect(200) == first
    assert len(buyer.messages(room)) == 1


def test_one_of_different_simultaneous_requests_with_a_key_runs(seller):
    path, key = f"/v1/listings/{seller.sell()['id']}", fresh_key()

    def change(price):
        api = Client(seller.api.address, seller.api.token)
        return api.patch(path, {"price": euros(price)}, key=key)

    with ThreadPoolExecutor(6) as pool:
        responses = list(pool.map(change, range(1000, 1006)))
    [made] = [one.json for one in responses if one.status == 200]
    assert seller.api.get(path).json["price"] == made["price"]


def test_a_refused_request_leaves_its_key_unused(seller):
    path, key = f"/v1/listings/{seller.sell()['id']}", fresh_key()
    seller.api.patch(path, {"title": "Tandem"}, key=key, if_match='"v99"').expect(412)
    assert seller.api.patch(path, {"title": "Trike"}, key=key).expect(200)["title"] == "Trike"


@pytest.mark.parametrize(("headers", "code"), [
    ({"Idempotency-Key": ""}, "idempotency_key_required"),
    ({"Idempotency-Key": "k" * 256}, "malformed_request"),
    ({"Idempotency-Key": "one", "idempotency-key": "two"}, "malformed_request")])
def test_every_route_refuses_a_malformed_key(market, buyer, headers, code):
    before, login = buyer.me(), {"email": buyer.email, "password": PASSWORD}
    for api, method, path, body in ((buyer.api, "PATCH", "/v1/me", {"display_name": "Cleo"}),
                                    (buyer.api, "POST", "/v1/ws/tickets", {}),
                                    (buyer.api, "GET", "/v1/me", None),
                                    (market.visitor(), "POST", "/v1/auth/login", login)):
        api.call(method, path, body, headers=headers).expect_problem(400, code)
    assert buyer.me() == before


def test_a_sign_in_is_never_replayed(market, buyer):
    body, key = {"email": buyer.email, "password": PASSWORD}, fresh_key()
    first, again = (market.visitor().post("/v1/auth/login", body, key=key) for _ in range(2))
    assert first.expect(200)["access_token"] != again.expect(200)["access_token"]
