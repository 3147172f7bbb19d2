"""A link gives a role once, to the invited address only."""

from collections.abc import Callable
from urllib.parse import parse_qs, urlsplit

from harness.client import Client
from harness.codes import add_app
from harness.market import owner as first_owner
from harness.node import Node
from harness.safeguards import lift
from harness.story import PASSWORD, Market, Person
from harness.waiting import wait_until

INVITATIONS = "/v1/admin/staff-invitations"
ACCEPT = "/v1/staff-invitations/accept"


def invite(api: Client, email: str) -> dict[str, str]:
    return api.post(INVITATIONS, {"email": email, "role": "support"}).expect(201)


def token_of(invitation: dict[str, str]) -> dict[str, str]:
    return {"token": urlsplit(invitation["url"]).fragment}


def set_roles(market: Market, account: str, *roles: str) -> None:
    market.operator().put(f"/admin/users/{account}/roles", {"roles": roles}).expect(200)


def test_a_link_works_once_for_its_address(market: Market, buyer: Person) -> None:
    owner, invited = market.staff("administrator"), market.person()
    link = token_of(invite(owner.api, invited.email.upper()))
    buyer.api.post(ACCEPT, link).expect_problem(403, "forbidden")
    invited.api.post(ACCEPT, link).expect(204)
    assert invited.me()["roles"] == ["support"]
    own_link = token_of(invite(owner.api, owner.email))
    owner.api.post(ACCEPT, own_link).expect_problem(409, "already_exists")
    set_roles(market, invited.id)
    invited.api.post(ACCEPT, link).expect_problem(410, "gone")


def test_a_link_ends_when_it_is_withdrawn_or_its_author_leaves(market: Market) -> None:
    owner, invited = market.staff("administrator"), market.person()
    first, second = (invite(owner.api, invited.email) for _ in range(2))
    owner.api.delete(f"{INVITATIONS}/{first['id']}").expect(204)
    assert [one["id"] for one in owner.api.get(INVITATIONS).json["data"]] == [second["id"]]
    invited.api.post(ACCEPT, token_of(first)).expect_problem(410, "gone")
    set_roles(market, owner.id)
    invited.api.post(ACCEPT, token_of(second)).expect_problem(410, "gone")


def test_the_owner_learns_of_a_new_administrator_and_of_her_own_removal(
    start_node: Callable[..., Node],
) -> None:
    node = start_node()
    owner, thief = first_owner(node), Market(node.http, node.admin).person()

    def announced() -> list[str]:
        notices = owner.api.get_all("/v1/notifications")
        return [one["data"]["title"] for one in notices if one["type"] == "staff.roles_changed"]

    made = owner.api.post(INVITATIONS, {"email": thief.email, "role": "administrator"}).expect(201)
    thief.api.post(ACCEPT, token_of(made)).expect(204)
    wait_until(lambda: announced() == ["administrator"], "the new role is announced")
    add_app(thief)
    thief.api.put(f"/v1/admin/users/{owner.id}/roles", {"roles": []}).expect(200)
    wait_until(lambda: len(announced()) == 2, "the removal is announced")


def test_a_link_admits_to_a_closed_market(start_node: Callable[..., Node]) -> None:
    node = start_node({"signup.require_invitation": True})
    market = Market(node.http, node.admin)

    def sign_up(email: str, url: str, status: int = 201) -> Client:
        [invitation] = parse_qs(urlsplit(url).query)["invitation"]
        body = {"email": email, "password": PASSWORD, "display_name": "Ada", "locale": "en"}
        made = market.visitor().post_with_key("/v1/auth/signup", body | {"invitation": invitation})
        return Client(node.http, made.expect(status).get("access_token"))

    owner = sign_up("ada@example.com", market.operator().post("/admin/invitations").json["url"])
    set_roles(market, owner.get("/v1/me").json["id"], "administrator")
    lift(node, "staff_second_factor")
    link = invite(owner, "ben@example.com")
    sign_up("ben@example.com", link["url"]).post(ACCEPT, token_of(link)).expect(204)
    withdrawn = invite(owner, "cy@example.com")
    owner.delete(f"/v1/admin/staff-invitations/{withdrawn['id']}").expect(204)
    sign_up("cy@example.com", withdrawn["url"], 403)
