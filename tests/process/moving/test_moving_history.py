"""Past orders and reviews of an imported market: history that moves no money."""

import json
import uuid

import pytest
from harness import books
from harness.codes import confirm
from harness.erasure import PROMPT_DELETION, Canaries, export, wait_until_erased
from harness.fake_stripe import FakeStripe
from harness.journal import download, records
from harness.market_files import imported, listing, order, person, run_import, write_market
from harness.operating import run_with_options
from harness.payouts import balance, wait_for
from harness.story import Market, euros

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 4}
HAS_SHIFTED_CLOCK = True
ADDRESS = {"name": "Ada", "line1": "Quay 5", "postal_code": "2300", "city": "Kiel", "country": "DE"}
JUNE = "2021-06-03T11:00:00.000Z"


class OldMarket:
    """Sam and Ada have accounts here, onto which the people of the file are mapped."""

    def __init__(self, node, folder):
        self.node, self.folder, self.source = node, folder, uuid.uuid4().hex
        self.market = Market(node.http, node.admin)
        self.sam, self.ada = self.market.seller(), self.market.person()
        for account in self.sam, self.ada:
            confirm(account, "verify_email")
        self.base = [
            person("sam", email=self.sam.email),
            person("ada", email=self.ada.email),
            {"type": "person", "id": "gone", "status": "deleted"},
            listing("bike", "sam", quantity=5, sold=2),
        ]

    def move_in(self, *history):
        counts = imported(self.node, self.folder, [*self.base, *history], source=self.source)
        assert books.verify(self.node.admin)["totals_checked"] > 0
        return counts


@pytest.fixture
def old(node, tmp_path):
    return OldMarket(node, tmp_path)


def sale(id, **members):
    return order(id, "ada", "sam", "bike") | members


def review(id, subject, rating, **members):
    day = f"2021-07-0{rating}T08:00:00Z"
    return {
        "type": "review",
        "id": id,
        "subject": subject,
        "rating": rating,
        "created_at": day,
    } | members


def profile(viewer, of):
    return viewer.api.get(f"/v1/users/{of.id}").expect(200)


def test_past_orders_are_listed_and_counted_but_are_in_no_books(old):
    sam, ada, owner = old.sam, old.ada, old.market.staff("administrator")
    history = [
        sale(
            "1",
            status="shipped",
            status_at="2021-06-04T09:00:00Z",
            address=ADDRESS,
            shipment={"carrier": "DHL", "tracking_number": "0034"},
            shipping=euros(500),
            buyer_fee=euros(200),
            discount=euros(300),
            commission=euros(450),
            total=euros(4900),
        ),
        sale("2", status="cancelled", placed_at="2021-06-02T11:00:00Z"),
        sale("3", status="paid", placed_at="2021-06-01T11:00:00Z"),
        sale(
            "4",
            placed_at="2020-01-01T11:00:00Z",
            lines=[
                {"title": "Bell", "quantity": 2, "unit_price": {"amount": 90, "currency": "BGN"}}
            ],
        ),
    ]
    assert old.move_in(*history)["order"] == (4, 0)
    assert old.move_in(*history)["order"] == (0, 4)

    bought, sold = ada.orders(), sam.orders("seller")
    assert [one["id"] for one in bought] == [one["id"] for one in sold]
    assert [(one["status"], one["payment_status"]) for one in bought] == [
        ("shipped", "captured"),
        ("cancelled", "refunded"),
        ("paid", "captured"),
        ("completed", "captured"),
    ]
    assert all(one["is_imported"] and not one["allowed_actions"] for one in bought + sold)
    first, path = sold[0], f"/v1/orders/{sold[0]['id']}"
    assert (first["placed_at"], first["payment_id"], first["earning"]) == (JUNE, None, euros(4250))
    assert first["fulfilment"]["address"]["line1"] == "Quay 5"
    steps = ada.api.get(f"{path}/events").expect(200)["data"]
    assert [one["type"] for one in steps] == ["placed", "shipped"]
    assert ada.api.get(f"/v1/orders/{sold[3]['id']}/items").expect(200)["data"] == []
    ada.api.post(f"/v1/orders/{sold[3]['id']}/conversation").expect(200)

    summary = sam.api.get("/v1/me/order-summary").expect(200)
    assert summary["seller"] == {"orders": 4, "need_action": 0}
    ada.api.post(f"{path}/confirm-receipt").expect_problem(409, "invalid_transition")
    sam.api.post_with_key("/v1/refunds", {"order_id": first["id"]}).expect_problem(
        409, "invalid_transition"
    )
    assert not ada.api.get(f"/v1/orders/{sold[3]['id']}/reviews").expect(200)["can_review"]

    assert balance(sam) == (0, 0, 0) and sam.api.get_all("/v1/me/seller/earnings") == []
    assert sam.api.get("/v1/me/seller/statement?month=2021-06").expect(200)["currencies"] == []
    assert books.verify(old.node.admin)["transactions_checked"] == 0
    assert ada.api.get_all("/v1/notifications") == []

    june = "from=2021-06-01&to=2021-06-30&currency=EUR"
    wait_for(lambda: len(owner.api.get_all(f"/v1/admin/lists/orders?{june}&with=imported")), 3)
    listed = owner.api.get_all(f"/v1/admin/lists/orders?{june}")
    total = owner.api.get("/v1/admin/overview?by=month&count=1&until=2021-06-30").expect(200)[
        "current"
    ]["total"]
    assert total["orders"] == len(listed)
    for figure, column, cents in (
        ("sales", "total", 13_900),
        ("refunds", "refunds", 4500),
        ("fees", "fees", 0),
    ):
        assert total[figure]["amount"] == sum(one[column]["amount"] for one in listed) == cents
    exported = records(download(owner.api, f"/v1/admin/exports/orders?seller={sam.id}"))
    assert [one["is_imported"] for one in exported] == ["yes"] * 4


def test_reviews_of_both_sides_and_without_an_order_count_once(old):
    sam, ada = old.sam, old.ada
    history = [
        sale("1", placed_at="2019-06-01T11:00:00Z"),
        review("a", "sam", 5, author="ada", order="1", text="Fine.", reply={"text": "Thanks."}),
        review("b", "ada", 4, author="sam", order="1"),
        review("c", "sam", 3, listing="bike", text="x" * 5000),
        review("d", "sam", 1, author="gone", text="Erased with its author."),
    ]
    assert old.move_in(*history)["review"] == (4, 0)
    assert old.move_in(*history)["review"] == (0, 4)
    assert profile(ada, sam)["rating"] == {"count": 3, "avg": 3}
    assert profile(sam, ada)["buyer_rating"] == {"count": 1, "avg": 4}
    shown = sam.api.get_all(f"/v1/users/{sam.id}/reviews")
    assert [
        (one["created_at"][:10], one["author"]["display_name"], len(one["text"])) for one in shown
    ] == [("2021-07-05", "Ada", 5), ("2021-07-03", "", 5000), ("2021-07-01", "", 0)]
    assert shown[0]["reply"]["text"] == "Thanks." and shown[1]["order_id"] is None
    (bought,) = ada.orders()
    assert len(ada.api.get(f"/v1/orders/{bought['id']}/reviews").expect(200)["data"]) == 2
    assert len(ada.api.get_all(f"/v1/listings/{bought['lines'][0]['listing_id']}/reviews")) == 2
    assert ada.api.get_all("/v1/notifications") == []
    sam.api.post(f"/v1/reviews/{shown[1]['id']}/reply", {"text": "Sorry."}).expect(200)


def test_history_that_contradicts_itself_is_reported_by_line(old):
    faults = [
        (sale("total", total=euros(1)), "total"),
        (sale("currency", shipping={"amount": 5, "currency": "USD"}), "must be in EUR"),
        (sale("discount", discount=euros(4501)), "discount"),
        (sale("future", placed_at="2999-01-01T00:00:00Z"), "placed_at"),
        (sale("version", version=3), "version"),
        (order("stranger", "sam", "ada", "bike"), "belongs to another seller"),
        (review("side", "sam", 5, author="gone", order="1"), "the other side of the order"),
        (review("twice", "sam", 4, author="ada", order="1"), "line 7"),
        (review("own", "sam", 5, author="sam"), "must not be the subject"),
    ]
    sound = [*old.base, sale("1"), review("a", "sam", 5, author="ada", order="1")]
    path = write_market(old.folder / "bad.ndjson", sound + [one for one, _ in faults], old.source)
    ended = run_import(old.node, path)
    assert ended.returncode != 0
    printed = (ended.stdout + ended.stderr).splitlines()
    for number, (_, cause) in enumerate(faults, len(sound) + 2):
        assert any(f":{number}: " in one and cause in one for one in printed), (cause, printed)
    assert old.ada.orders() == []


def test_history_is_exported_and_erased_and_blocks_no_deletion(old):
    sam, ada, canary = old.sam, old.ada, Canaries()
    history = [
        sale(
            "1",
            status="disputed",
            placed_at="2019-05-01T11:00:00Z",
            address=ADDRESS | {"line1": canary("street")},
        ),
        review("a", "sam", 5, author="ada", order="1", text=canary("review")),
    ]
    old.move_in(*history)
    (sold,) = sam.orders("seller")
    assert canary.found_in(export(ada).values()) == {"street", "review"}
    of_seller = export(sam).values()
    assert any(sold["id"].encode() in one for one in of_seller) and not canary.found_in(of_seller)

    ada.api.delete("/v1/me").expect(202)
    wait_until_erased(old.market, ada.id)
    old.move_in(*history)
    left = sam.orders("seller"), sam.api.get_all(f"/v1/users/{sam.id}/reviews")
    assert [len(one) for one in left] == [1, 1] and not canary.found_in([json.dumps(left).encode()])
    sam.api.delete("/v1/me").expect(202)


def test_going_live_keeps_the_history_and_removes_the_trial(start_node, tmp_path):
    node = start_node(OPTIONS)
    old = OldMarket(node, tmp_path)
    sam, ada, owner = old.sam, old.ada, old.market.staff("administrator")
    history = [sale("1"), review("a", "sam", 5, author="ada", order="1"), review("b", "sam", 2)]
    old.move_in(*history)
    kept = ada.orders()
    bike = {"id": kept[0]["lines"][0]["listing_id"]}
    stock = ada.get_listing(bike)["available"]
    trial = sam.ship(ada.buy(bike))
    ada.receive(trial)
    for side in ada, sam:
        side.review(trial)
    wait_for(lambda: profile(ada, sam)["rating"]["count"], 3)
    old.move_in(*history)
    node.stop()

    with FakeStripe() as stripe:
        node.options |= stripe.node_options()
        status, printed = run_with_options(node, "market", "go-live")
        assert status == 0, printed
        node.restart()
        wait_for(
            lambda: [one["id"] for one in owner.api.get_all("/v1/admin/lists/orders")],
            [kept[0]["id"]],
        )
        wait_for(lambda: old.market.operator().get("/admin/verify").expect(200)["violations"], [])
        assert books.verify(node.admin)["transactions_checked"] == 0
        assert ada.orders() == kept and len(sam.orders("seller")) == 1
        assert ada.get_listing(bike)["available"] == stock == 3
        assert profile(ada, sam)["rating"] == {"count": 2, "avg": 3.5}
        assert profile(sam, ada)["buyer_rating"] is None
        assert len(ada.api.get_all(f"/v1/users/{sam.id}/reviews")) == 2
        assert any(kept[0]["id"].encode() in one for one in export(sam).values())
        counts = imported(node, tmp_path, [*old.base, *history], source=old.source)
        assert (counts["order"], counts["review"]) == ((0, 1), (0, 2))
        node.stop()


def test_going_live_keeps_ended_checkouts_even_after_a_crash(start_node, tmp_path):
    node = start_node(OPTIONS)
    old = OldMarket(node, tmp_path)
    sam, ada = old.sam, old.ada
    bike, sold, group = "lst" + sam.id[3:], "ord" + ada.id[3:], "grp" + ada.id[3:]
    ended, begun = (f"chk{ada.id[3:-1]}{last}" for last in "01")
    line = {"number": 1, "listing": bike, "seller": sam.id, "title": "Bike", "quantity": 1}
    common = {"type": "checkout", "buyer": ada.id, "created_at": JUNE, "version": 7}
    common["lines"] = [line | {"unit_price": euros(4500)}]
    history = [
        person(sam.id, email=sam.email, display_name="Sam"),
        person(ada.id, email=ada.email, display_name="Ada"),
        listing(bike, sam.id, quantity=5, sold=1),
        order(sold, ada.id, sam.id, bike, checkout_id=ended, order_group_id=group),
        common | {"id": ended, "status": "completed", "order_group_id": group, "orders": [sold]},
        common | {"id": begun, "status": "open"},
    ]
    assert imported(node, tmp_path, history, own_ids=True)["checkout"] == (2, 0)
    shown = ada.get_checkout({"id": ended})
    assert (shown["status"], shown["order_ids"], shown["version"]) == ("completed", [sold], 7)
    assert ada.pay({"id": begun})["status"] == "completed"
    node.kill()

    with FakeStripe() as stripe:
        node.options |= stripe.node_options()
        status, printed = run_with_options(node, "market", "go-live")
        assert status == 0, printed
        node.restart()
        assert ada.api.get_all("/v1/checkouts") == [shown]
        wait_for(lambda: [one["id"] for one in sam.orders("seller")], [sold])
        wait_for(lambda: ada.get_listing({"id": bike})["available"], 4)
        node.stop()
