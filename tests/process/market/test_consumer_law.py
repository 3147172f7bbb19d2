"""The confirmation of a contract, notices to buyers, announced changes, and clauses in reasons."""

import datetime
from collections.abc import Iterator

import pytest
from harness.codes import Mailbox
from harness.market import change_market
from harness.node import Node
from harness.sellers import BUSINESS, declare
from harness.shims import ShiftedClock
from harness.story import Market, Person, euros
from harness.visitors import mail_of_type, mails_to
from harness.waiting import wait_until

DUTIES = {
    "seller_kinds": {"on": True, "withdrawal_days": 30},
    "notices": {"on": True},
}


@pytest.fixture(scope="module")
def node(clock: ShiftedClock) -> Iterator[Node]:
    with Node(ShiftedClock.TRUSTED, clock=clock) as running:
        change_market(running, duties=DUTIES)
        yield running


def in_seconds(clock: ShiftedClock, seconds: int) -> str:
    time = datetime.datetime.fromtimestamp(clock.now() + seconds, datetime.UTC)
    return f"{time:%Y-%m-%dT%H:%M:%S}.000Z"


def html_of(market: Market, path: str) -> str:
    return market.visitor().exchange("GET", path, None, {}).body.decode()


def refuse_mails(person: Person) -> None:
    channels = {"orders": ["inbox"], "account": [], "updates": []}
    person.api.put("/v1/me/notification-preferences", {"channels": channels}).expect(200)


def test_one_mail_confirms_each_contract_with_a_business(market: Market, buyer: Person) -> None:
    velo, lamps, private = market.seller(), market.seller(), market.seller()
    declare(velo, BUSINESS)
    declare(lamps, BUSINESS | {"name": "Lamps Ltd"})
    declare(private)
    refuse_mails(buyer)
    buyer.buy(private.sell())
    cart = buyer.cart()
    buyer.add_to_cart(cart, velo.sell(title="Bell", price=euros(700), quantity=2), 2)
    for seller in lamps, private:
        buyer.add_to_cart(cart, seller.sell())
    checkout = buyer.check_out_cart(cart)
    declare(velo, BUSINESS | {"name": "Renamed Ltd"})
    buyer.pay(checkout)

    mail = mail_of_type(market, buyer.email, "order_group.created")
    text = mail["text"]
    assert text.count("Confirmation of your contract") == text.count("Model withdrawal form") == 2
    for words in (
        *(BUSINESS[name] for name in ("name", "line1", "phone", "email", "registration")),
        "To Lamps Ltd, Hafenstraße 5, 20095 Hamburg, Germany",
        "2 × Bell: €14.00",
        "Total, including any VAT: €14.00",
        "within 30 days without giving any reason",
        "legal guarantee",
    ):
        assert words in text
    assert "Renamed" not in text and "Unsubscribe" not in text
    assert "Velo Works &lt;b&gt;GmbH" in mail["html"]
    assert [one["type"] for one in mails_to(market, buyer.email)].count(mail["type"]) == 1


def test_pages_name_vat_guarantee_and_the_check_of_reviews(
    market: Market, seller: Person, buyer: Person
) -> None:
    listing = seller.sell(quantity=2)
    order = seller.ship(buyer.buy(listing))
    buyer.receive(order)
    buyer.complete(order)
    for person in buyer, seller:
        person.review(order)
    for business in None, BUSINESS:
        declare(seller, business)
        page = html_of(market, f"/listings/{listing['id']}")
        assert ("includes any VAT" in page) == ("legal guarantee" in page) == bool(business)
    wait_until(
        lambda: "can write a review here" in html_of(market, f"/people/{seller.id}"),
        "the reviews say who can write one",
    )


def test_announced_fees_are_mailed_to_sellers_and_start_by_themselves(
    node: Node, market: Market, clock: ShiftedClock, seller: Person, buyer: Person
) -> None:
    def fee() -> int:
        path = "/v1/market/fee-quote?category=bikes&amount=10000&currency=EUR"
        return buyer.api.get(path).expect(200)["seller_fee"]["amount"]

    refuse_mails(seller)
    mail = Mailbox(market, seller.email)
    announced = {"starts_at": in_seconds(clock, 200), "fees": [{"percent_bp": 1250}]}
    change_market(node, next_fees=announced)
    first = mail.take("announcement.made")
    assert "Sellers (all categories): 12.5% of the price" in first["text"]
    change_market(node, next_fees=None)
    mail.take("announcement.withdrawn")
    change_market(node, next_fees=announced)
    change_market(node, name="Attic")
    assert fee() == 1000

    clock.advance(200)
    wait_until(lambda: fee() == 1250, "the new fees apply")
    settings = market.operator().get("/admin/market").expect(200)
    assert (settings["name"], settings["next_fees"]) == ("Attic", None)
    market.operator().put("/admin/market", settings | {"next_fees": announced}).expect(422)
    assert not [one for one in mails_to(market, buyer.email) if "announcement" in one["type"]]


def test_announced_terms_apply_and_need_consent_only_from_their_day(
    market: Market, clock: ShiftedClock, buyer: Person
) -> None:
    def applying() -> tuple[str, int]:
        [listed] = buyer.api.get("/v1/legal").expect(200)["data"]
        page = buyer.api.get("/v1/legal/terms").expect(200)
        return page["text"]["en"], listed["required_revision"]

    owner = market.staff("administrator").api
    old = {"page": "terms", "text": {"en": "Old"}, "requires_consent": True}
    new = old | {"text": {"en": "New"}, "starts_at": in_seconds(clock, 200)}
    for body, status in (new, 422), (old, 201), (new, 201):
        owner.post_with_key("/v1/admin/legal", body).expect(status)
    path = "/legal/terms?revision=2"
    assert path in mail_of_type(market, buyer.email, "announcement.made")["text"]
    assert "Announced for" in html_of(market, path)
    assert applying() == ("Old", 1)
    clock.advance(200)
    wait_until(lambda: applying() == ("New", 2), "the new terms apply")


def test_a_statement_of_reasons_names_its_clause(
    node: Node, market: Market, seller: Person
) -> None:
    moderator = market.staff("moderator").api
    case = moderator.post("/v1/admin/cases", {"target_id": seller.sell()["id"]}).expect(200)
    decide = f"/v1/admin/cases/{case['id']}/decide"
    suspend = f"/v1/admin/users/{seller.id}/suspend"
    removal = {"decision": "remove", "policy_ref": "fraud"}
    moderator.post_with_key(decide, removal).expect(422)
    moderator.post(suspend, {"reason": "fraud"}).expect(422)

    mail = Mailbox(market, seller.email)
    change_market(node, duties=DUTIES | {"notices": {"on": True, "clauses": {"fraud": "No. 7"}}})
    moderator.post_with_key(decide, removal).expect(200)
    assert "Reference: No. 7" in mail.take("restriction.issued")["text"]
    moderator.post(suspend, {"reason": "fraud", "reference": "No. 9"}).expect(200)
    assert "Reference: No. 9" in mail.take("restriction.issued")["text"]
