"""A successful appeal undoes what its case has caused, and nothing else."""

from harness.story import Market, Person
from harness.waiting import wait_until


def decide(moderator: Person, case: str, decision: str) -> None:
    path = f"/v1/admin/cases/{case}"
    moderator.api.post(f"{path}/claim").expect(200)
    body = {"decision": decision, "policy_ref": "spam"}
    moderator.api.post_with_key(f"{path}/decide", body).expect(200)


def suspend_for_listing(moderator: Person, seller: Person) -> str:
    target = {"target_id": seller.sell()["id"]}
    case = moderator.api.post("/v1/admin/cases", target).expect(200)["id"]
    decide(moderator, case, "suspend")
    wait_until(lambda: seller.me()["standing"] == "suspended", "the seller is suspended")
    return case


def win_appeal(market: Market, seller: Person, case: str) -> None:
    seller.api.post(f"/v1/cases/{case}/appeal", {"text": "It is my own bicycle."}).expect(200)
    decide(market.staff("moderator"), case, "approve")


def test_a_successful_appeal_ends_the_suspension_of_its_case(market: Market) -> None:
    seller = market.seller()
    win_appeal(market, seller, suspend_for_listing(market.staff("moderator"), seller))
    wait_until(lambda: seller.me()["standing"] == "good", "the seller is reinstated")
