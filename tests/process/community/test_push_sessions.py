"""A device gets web push only while the session that has added it lasts."""

import base64

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness.notified import sell_one, seller_of
from harness.receiver import Receiver
from harness.waiting import wait_until

OPTIONS = {"providers.allow_private_addresses": True, "cluster.partitions": 2}
SESSIONS_MAX = 20
POINT = (
    ec.generate_private_key(ec.SECP256R1())
    .public_key()
    .public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
)
KEYS = {
    name: base64.urlsafe_b64encode(value).decode().rstrip("=")
    for name, value in (("p256dh", POINT), ("auth", bytes(16)))
}


@pytest.fixture
def phone():
    with Receiver() as receiver:
        yield receiver


@pytest.fixture
def laptop():
    with Receiver() as receiver:
        yield receiver


def add_device(api, receiver):
    return api.post("/v1/devices", {"endpoint": receiver.url(), "keys": KEYS})


def endpoints_of(api):
    return [one["endpoint"] for one in api.get("/v1/devices").expect(200)["data"]]


def current_session(api):
    return next(one["id"] for one in api.get("/v1/auth/sessions").json["data"] if one["current"])


def end_from_another_device(seller, session, api):
    seller.api.delete(f"/v1/auth/sessions/{current_session(api)}").expect(204)


def sign_out(seller, session, api):
    api.post("/v1/auth/logout", {"refresh_token": session["refresh_token"]}).expect(204)


def reuse_a_refresh_token(seller, session, api):
    stolen = {"refresh_token": session["refresh_token"]}
    next_token = api.post("/v1/auth/refresh", stolen).expect(200)["refresh_token"]
    api.post("/v1/auth/refresh", {"refresh_token": next_token}).expect(200)
    api.post("/v1/auth/refresh", stolen).expect_problem(401, "session_revoked")


def sign_in_too_often(seller, session, api):
    for _ in range(SESSIONS_MAX):
        seller.use_session(seller.log_in()[0])


@pytest.mark.parametrize(
    "end", [end_from_another_device, sign_out, reuse_a_refresh_token, sign_in_too_often]
)
def test_a_device_gets_no_push_after_its_session_has_ended(node, phone, laptop, end):
    seller = seller_of(node, "push")
    session, on_phone = seller.log_in()
    add_device(on_phone, phone).expect(201)
    end(seller, session, on_phone)
    add_device(seller.api, laptop).expect(201)
    sell_one(node, seller)
    wait_until(lambda: laptop.received, "the signed-in device gets the push")
    assert (phone.received, endpoints_of(seller.api)) == ([], [laptop.url()])


def test_a_device_that_is_added_again_moves_to_the_new_session(node, phone, laptop):
    seller = seller_of(node, "push")
    session, earlier = seller.log_in()
    device = add_device(earlier, phone).expect(201)
    add_device(earlier, laptop).expect(201)
    assert add_device(seller.api, phone).expect(200) == device
    sign_out(seller, session, earlier)
    wait_until(lambda: endpoints_of(seller.api) == [phone.url()], "only the moved device is left")
    sell_one(node, seller)
    wait_until(lambda: phone.received, "it gets the push")
