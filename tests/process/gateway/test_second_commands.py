"""A node dies between the two commands of a request. The second happens without a retry."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.auctions import bid, start_auction, wait_for_auction
from harness.client import Client
from harness.market import change_market
from harness.operating import ctl
from harness.story import PASSWORD, Market, euros
from harness.waiting import wait_until


@pytest.fixture
def node(start_node):
    return start_node({"admin.faults": True})


@pytest.fixture
def market(node):
    return Market(node.http, node.admin)


def crash_before(node, command, person, path, body=None, method="POST", **more):
    """Sends a request, and kills and restarts the node while the command is held back."""
    ctl(node, "fault", "delay", command, "--ms", 60000, "--times", 100)
    with ThreadPoolExecutor(1) as pool:
        pool.submit(Client(node.http, person.api.token).call, method, path, body, **more)
        wait_until(lambda: json.loads(ctl(node, "fault", "show", "--json"))["hits"], "it is held")
        node.kill()
    node.restart()
    person.api = Client(node.http, person.api.token)


def wait_for_notice(node, person, name):
    api = Client(node.http, person.api.token)
    wait_until(lambda: name in [one["type"] for one in api.get_all("/v1/notifications")], name)


def invite_member(node, staff):
    change_market(node, membership={"on": True, "look": "invited", "join": "invited"})
    link = staff.api.post_with_key("/v1/admin/member-invitations",
                                   {"label": "Choir", "uses_max": 1, "days": 7})
    return {"invitation": link.expect(201)["url"].split("#")[1]}


def test_a_used_staff_invitation_gives_its_role(node, market):
    owner, ada = market.staff("administrator"), market.person()
    link = owner.api.post("/v1/admin/staff-invitations", {"email": ada.email, "role": "support"})
    body = {"token": link.expect(201)["url"].split("#")[1]}
    crash_before(node, "user.take_role", ada, "/v1/staff-invitations/accept", body)
    wait_until(lambda: ada.me()["roles"] == ["support"], "she has the role")


def test_a_used_member_invitation_admits(node, market):
    ada = market.person()
    body = invite_member(node, market.staff("moderator"))
    crash_before(node, "user.join_by_invitation", ada, "/v1/member-invitations/accept", body)
    wait_until(lambda: ada.api.get("/v1/search").status == 200, "she may look")


def test_a_sign_up_uses_its_member_invitation(node, market):
    staff, account = market.staff("moderator"), {"email": "ida@example.org", "password": PASSWORD}
    body = account | {"display_name": "Ida"} | invite_member(node, staff)
    crash_before(node, "member_invitation.redeem", staff, "/v1/auth/signup", body, key="ida")
    session = Client(node.http).post("/v1/auth/login", account).expect(200)
    ida = Client(node.http, session["access_token"])
    wait_until(lambda: ida.get("/v1/search").status == 200, "she may look")
    assert [one["uses"] for one in staff.api.get_all("/v1/admin/member-invitations")] == [1]


def test_moderators_learn_of_a_request_for_membership(node, market):
    staff, ada = market.staff("moderator"), market.person()
    change_market(node, membership={"on": True, "look": "approved", "join": "approved"})
    crash_before(node, "quota.take", ada, "/v1/membership/request", {})
    wait_for_notice(node, staff, "staff.membership_requested")


@pytest.mark.parametrize("change", ["settings", "legal page", "new coupon", "ended coupon"])
def test_administrators_learn_of_a_change(node, market, change):
    author, colleague = market.staff("administrator"), market.staff("administrator")
    market.operator().post("/admin/coupons", {"code": "OLD", "percent_off": 5}).expect(201)
    current = author.api.get("/v1/market")
    page = {"page": "imprint", "text": {"en": "Us"}, "requires_consent": False}
    notice, path, more = {
        "settings": ("settings_changed", "market", {
            "method": "PUT", "body": current.json | {"safeguards": {"on": False}},
            "if_match": current.etag}),
        "legal page": ("legal_page_published", "legal", {"body": page, "key": "page"}),
        "new coupon": ("coupon_changed", "coupons", {"body": {"code": "NEW", "percent_off": 100}}),
        "ended coupon": ("coupon_changed", "coupons/OLD", {"method": "DELETE"}),
    }[change]
    crash_before(node, "user.report_change", author, f"/v1/admin/{path}", **more)
    wait_for_notice(node, colleague, f"staff.{notice}")


def test_a_removed_member_loses_the_bids(node, market):
    change_market(node, auctions={"shortest_s": 60})
    staff, item, ben = market.staff("moderator"), start_auction(market.seller()), market.person()
    bid(market.person(), item, 2000)
    bid(ben, item, 9000)
    change_market(node, membership={"on": True, "look": "invited", "join": "invited"})
    crash_before(node, "bidder.report_standing", staff, f"/v1/admin/members/{ben.id}/remove")
    wait_for_auction(staff, item, price=euros(1000))


def test_a_cancelled_deletion_ends_the_vacation_in_a_closed_market(node, market):
    seller = market.seller()
    listing = seller.sell()
    change_market(node, membership={"on": True, "look": "invited", "join": "invited",
                                    "members_before": market.person().me()["created_at"]})
    seller.api.delete("/v1/me").expect(202)
    wait_until(lambda: seller.get_listing(listing)["status"] == "paused", "it is paused")
    crash_before(node, "vacation.end", seller, "/v1/me/deletion/cancel")
    wait_until(lambda: seller.get_listing(listing)["status"] == "published", "it is on sale")
