"""Simultaneous sign-ups create no more accounts than their invitation has places."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.market import change_market
from harness.story import PASSWORD
from harness.waiting import wait_until

OPTIONS = {"cluster.partitions": 2}


@pytest.fixture(scope="module")
def staff(node, market):
    moderator = market.staff("moderator")
    change_market(node, membership={"on": True, "look": "invited", "join": "invited"})
    wait_until(lambda: market.visitor().get("/v1/search").status == 401, "the market is closed")
    return moderator.api


def invite(staff, places):
    body = {"label": "Choir", "uses_max": places, "days": 7}
    made = staff.post_with_key("/v1/admin/member-invitations", body).expect(201)
    return made["url"].partition("#")[2]


def new_address():
    return f"{uuid.uuid4().hex}@example.org"


def sign_up(market, invitation, address, **more):
    body = {"email": address, "password": PASSWORD, "display_name": "Ida", "invitation": invitation}
    return market.post_form("/v1/auth/signup", body | more)


def sign_up_at_once(market, invitation, addresses):
    with ThreadPoolExecutor(len(addresses)) as pool:
        return list(pool.map(lambda one: sign_up(market, invitation, one), addresses))


@pytest.mark.parametrize("places", [1, 3])
def test_only_those_with_a_place_get_an_account(market, staff, places):
    addresses = [new_address() for _ in range(8)]
    responses = sign_up_at_once(market, invite(staff, places), addresses)
    assert sorted(one.status for one in responses) == [201] * places + [403] * (8 - places)
    for address, response in zip(addresses, responses, strict=True):
        api = market.visitor()
        if response.status == 403:
            response.expect_problem(403, "signup_denied")
            response = sign_up(market, invite(staff, 1), address)
        api.token = response.expect(201)["access_token"]
        api.get("/v1/search").expect(200)


def test_a_refused_sign_up_leaves_its_place(market, staff):
    invitation = invite(staff, 4)
    responses = sign_up_at_once(market, invitation, [new_address()] * 4)
    assert sorted(one.status for one in responses) == [201, 409, 409, 409]
    sign_up(market, invitation, new_address(), locale="no_tag").expect(422)
    statuses = [sign_up(market, invitation, new_address()).status for _ in range(4)]
    assert statuses == [201, 201, 201, 403]
