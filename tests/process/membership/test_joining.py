"""People enter a closed market by invitation, mail domain or approval, and staff remove them."""

import uuid
from typing import Any

import pytest
from harness.auctions import bid, start_auction, wait_for_auction
from harness.client import Client
from harness.codes import Mailbox, confirm
from harness.erasure import export
from harness.market import change_market
from harness.node import Node
from harness.story import PASSWORD, Market, Person, euros
from harness.waiting import wait_until

LIFTED = ["forms_per_hour"]
INVITATIONS = "/v1/admin/member-invitations"
ACCEPT = "/v1/member-invitations/accept"
REQUEST = "/v1/membership/request"


@pytest.fixture(scope="module")
def node() -> Any:
    with Node() as running:
        yield running


@pytest.fixture
def market(node: Node) -> Market:
    change_market(node, membership={"on": False})
    return Market(node.http, node.admin)


@pytest.fixture
def staff(market: Market) -> Client:
    return market.staff("moderator").api


def close(node: Node, group: str, **more: object) -> None:
    change_market(node, membership={"on": True, "look": group, "join": group} | more)


def invite(staff: Client) -> tuple[str, dict[str, str]]:
    made = staff.post_with_key(INVITATIONS, {"label": "Choir", "uses_max": 1, "days": 7})
    return made.expect(201)["id"], {"invitation": made.json["url"].partition("#")[2]}


def sign_up(market: Market, email: str, key: str | None = None, **more: str) -> Any:
    body = {"email": email, "password": PASSWORD, "display_name": "Ida"} | more
    return market.visitor().post_with_key("/v1/auth/signup", body, key=key or str(uuid.uuid4()))


def wait_for_search(api: Client, status: int) -> None:
    wait_until(lambda: api.get("/v1/search").status == status, f"the search answers {status}")


def test_a_removal_takes_the_bids_away(node: Node, market: Market, staff: Client) -> None:
    change_market(node, auctions={"shortest_s": 60})
    item, ada, ben = start_auction(market.seller()), market.person("Ada"), market.person("Ben")
    bid(ada, item, 2000)
    assert bid(ben, item, 9000)["price"] == euros(2050)
    close(node, "invited")
    staff.post(f"/v1/admin/members/{ada.id}/approve").expect(200)
    wait_for_search(ada.api, 200)
    staff.post(f"/v1/admin/members/{ben.id}/remove").expect(200)
    assert wait_for_auction(ada, item, price=euros(1000))["my_bid"]["is_leading"]

    staff.post(f"/v1/admin/members/{ben.id}/approve").expect(200)
    wait_for_search(ben.api, 200)
    assert bid(ben, item, 3000)["my_bid"]["is_leading"]


def test_an_open_market_has_no_routes_for_members(staff: Client) -> None:
    for path in "/v1/membership", "/v1/admin/members", INVITATIONS:
        staff.get(path).expect_problem(404, "not_found")
    staff.post(ACCEPT, {"invitation": "any"}).expect_problem(404, "not_found")


def test_an_invitation_admits_its_number(node: Node, market: Market, staff: Client) -> None:
    earlier = market.person()
    close(node, "invited")
    (used, link), key = invite(staff), str(uuid.uuid4())
    sign_up(market, "ida@example.org").expect_problem(403, "signup_denied")
    sign_up(market, earlier.email, **link).expect_problem(409, "already_exists")
    ida = market.visitor()
    for _ in "first try", "retry":
        ida.token = sign_up(market, "ida@example.org", key, **link).expect(201)["access_token"]
        ida.get("/v1/search").expect(200)
    sign_up(market, "eve@example.org", **link).expect_problem(403, "signup_denied")
    earlier.api.post(ACCEPT, link).expect_problem(410, "gone")

    revoked, link = invite(staff)
    staff.delete(f"{INVITATIONS}/{revoked}").expect(204)
    earlier.api.post(ACCEPT, link).expect_problem(410, "gone")
    uses = {one["id"]: one["uses"] for one in staff.get_all(INVITATIONS)}
    assert (uses[used], revoked in uses) == (1, False)
    earlier.api.post(REQUEST, {}).expect_problem(409, "invalid_transition")
    assert earlier.api.post(ACCEPT, invite(staff)[1]).expect(200)["may_list"]
    wait_for_search(earlier.api, 200)


def test_new_staff_get_one_account_without_rights(node: Node, market: Market) -> None:
    owner = market.staff("administrator")
    close(node, "invited")
    body = {"email": "mo@example.org", "role": "support"}
    url = owner.api.post("/v1/admin/staff-invitations", body).expect(201)["url"]
    token, mo = url.partition("invitation=")[2].partition("#")[0], market.visitor()
    mo.token = sign_up(market, "mo@example.org", invitation=token).expect(201)["access_token"]
    mo.get("/v1/search").expect_problem(403, "members_only")
    sign_up(market, "jo@example.org", invitation=token).expect_problem(409, "already_exists")


def test_a_mail_domain_counts_while_it_is_verified(node: Node, market: Market) -> None:
    close(node, "invited", mail_domains=["example.edu"])
    for email in "eve@badexample.edu", "example.edu@example.org":
        sign_up(market, email).expect_problem(403, "signup_denied")
    ada = Person(market, email="ada@example.edu")
    assert ada.api.get("/v1/membership").json["awaits_verification"]
    ada.api.get("/v1/search").expect_problem(403, "members_only")
    confirm(ada, "verify_email")
    wait_for_search(ada.api, 200)
    confirm(ada, "change_email", email="ada@example.org")
    wait_for_search(ada.api, 403)


def test_a_repeated_acceptance_gets_its_first_response(
    node: Node, market: Market, staff: Client
) -> None:
    ada = market.person()
    close(node, "invited")
    _, link = invite(staff)
    first = ada.api.post(ACCEPT, link, key="choir").expect(200)
    staff.post(f"/v1/admin/members/{ada.id}/remove").expect(200)
    again = ada.api.post(ACCEPT, link, key="choir")
    assert again.replayed and again.expect(200) == first
    ada.api.post(ACCEPT, link, key="another").expect_problem(403, "forbidden")


def test_staff_decide_on_requests(node: Node, market: Market, staff: Client) -> None:
    close(node, "approved")
    ada, eve = market.person(), market.person("Eve")
    mail = {one: Mailbox(market, one.email) for one in (ada, eve)}
    ada.api.post(REQUEST, {"note": "Second violin"}).expect(200)
    assert any(b"Second violin" in content for content in export(ada).values())
    for one in eve, ada:
        assert not one.api.post(REQUEST, {}).expect(200)["may_look"]
    wait_until(
        lambda: [one["id"] for one in staff.get_all("/v1/admin/members")] == [ada.id, eve.id],
        "the requests are listed, oldest first",
    )
    staff.post(f"/v1/admin/members/{ada.id}/approve").expect(200)
    staff.post(f"/v1/admin/members/{ada.id}/decline").expect_problem(409, "invalid_transition")
    staff.post(f"/v1/admin/members/{eve.id}/decline").expect(200)
    mail[ada].take("membership.approved")
    mail[eve].take("membership.declined")
    wait_for_search(ada.api, 200)
    eve.api.post(REQUEST, {}).expect_problem(409, "invalid_transition")

    def staff_notices() -> list[str]:
        types = (one["type"] for one in staff.get_all("/v1/notifications"))
        return [one for one in types if one.startswith("staff.")]

    assert wait_until(staff_notices, "staff are notified") == ["staff.membership_requested"]


def test_removal_pauses_listings_until_the_market_opens(
    node: Node, market: Market, staff: Client
) -> None:
    seller = market.seller()
    listing, mail = seller.sell(), Mailbox(market, seller.email)
    close(node, "invited", members_before=market.person().me()["created_at"])
    assert change_market(node, membership=None)["membership"]["on"], "an old client opens nothing"
    seller.api.get("/v1/search").expect(200)
    own_id = staff.get("/v1/me").json["id"]
    staff.post(f"/v1/admin/members/{own_id}/remove").expect_problem(403, "forbidden")
    staff.post(f"/v1/admin/members/{seller.id}/remove").expect(200)
    mail.take("membership.removed")
    wait_for_search(seller.api, 403)
    seller.api.post(ACCEPT, invite(staff)[1]).expect_problem(403, "forbidden")
    seller.api.delete("/v1/me/seller/vacation").expect_problem(403, "members_only")

    change_market(node, membership={"on": False})
    wait_until(lambda: seller.get_listing(listing)["status"] == "paused", "it is paused")
    seller.api.delete("/v1/me/seller/vacation").expect(200)
    wait_until(lambda: seller.get_listing(listing)["status"] == "published", "it is on sale")
