"""The staff's lists and their exports: what they find, and that they equal the entities."""

import csv
import datetime
import io

import pytest
from cluster.test_split_data import ctl
from harness import payouts, releases
from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.node import Node
from harness.story import Market, euros
from harness.waiting import wait_until

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 2}
HAS_SHIFTED_CLOCK = True
LISTS = {"usr": "people", "lst": "listings", "ord": "orders", "pout": "payouts"}


@pytest.fixture(scope="module")
def owner(market):
    return market.staff("administrator", "Olivia")


@pytest.fixture(scope="module", autouse=True)
def leaving(market, owner):
    """An erasure takes seconds, so it runs beside the other tests."""
    person = market.seller("Wilhelmina")
    listing = person.sell(title="Harpsichord")
    expect_ids(owner, "people?q=Wilhelmina", [person.id])
    expect_ids(owner, "listings?q=Harpsichord", [listing["id"]])
    person.api.delete("/v1/me").expect(202)
    return person


def ids(staff, query, limit=100):
    return [one["id"] for one in staff.api.get_all(f"/v1/admin/lists/{query}", limit)]


def expect_ids(staff, query, expected):
    """`expected` is in the order of creation. Pages of two items also test the cursor."""
    payouts.wait_for(lambda: ids(staff, query, 2), expected[::-1])


def export(staff, query, separator=","):
    response = staff.api.get(f"/v1/admin/exports/{query}")
    assert response.status == 200, response
    assert response.field("Transfer-Encoding") == "chunked"
    text = io.StringIO(response.body.decode("utf-8-sig"), newline="")
    return list(csv.DictReader(text, delimiter=separator))


def buy(buyer, listing):
    return buyer.buy(listing)["order_ids"][0]


def test_a_part_of_a_name_finds_people_and_their_orders(market, owner):
    ben, ruben, other = market.seller("Ben Okafor"), market.person("Rubén"), market.seller("Tove")
    lamp, chair = ben.sell(title="Brass lamp"), other.sell(title="Oak chair", quantity=2)
    sold, bought, unrelated = buy(other, lamp), buy(ruben, chair), buy(owner, chair)
    expect_ids(owner, "people?q=Ben", [ben.id, ruben.id])
    expect_ids(owner, "people?q=okaf+BEN", [ben.id])
    expect_ids(owner, f"people?q={ruben.email[-20:]}", [ruben.id])
    expect_ids(owner, "people?q=Ben&with=seller_account", [ben.id])
    expect_ids(owner, "people?with=role&q=oliv", [owner.id])
    expect_ids(owner, "listings?q=rass", [lamp["id"]])
    expect_ids(owner, "orders?q=Ben", [sold, bought])
    expect_ids(owner, "orders?q=nobody", [])
    expect_ids(owner, f"orders?q={unrelated}", [unrelated])
    expect_ids(owner, f"orders?q={sold[-8:-4].lower()}-{sold[-4:]}", [sold])
    expect_ids(owner, f"orders?seller={other.id}", [bought, unrelated])
    expect_ids(owner, f"orders?seller={other.id}&buyer={ruben.id}", [bought])
    for _ in range(20):  # with so many people, the list itself is searched
        market.person("Benita")
    expect_ids(owner, "orders?q=Ben", [sold, bought])
    ben.api.patch("/v1/me", {"display_name": "Kofi"}).expect(200)
    expect_ids(owner, "orders?q=Ben", [bought])


def test_filters_by_status_day_category_refund_and_dispute(market, owner, seller, buyer):
    listing = seller.sell(quantity=9, category="books")
    paid, shipped, refunded, disputed = orders = [buy(buyer, listing) for _ in range(4)]
    for order in shipped, disputed:
        seller.ship({"order_ids": [order]})
    buyer.open_dispute({"id": disputed})
    refund = {"order_id": refunded, "amount": euros(500)}
    seller.api.post_with_key("/v1/refunds", refund).expect(201)
    own = "orders?category=books"
    expect_ids(owner, f"{own}&status=paid", [paid, refunded])
    expect_ids(owner, f"{own}&status=shipped", [shipped])
    expect_ids(owner, f"{own}&with=dispute", [disputed])
    expect_ids(owner, f"{own}&with=refund", [refunded])
    expect_ids(owner, f"{own}&with=refund&status=shipped", [])
    expect_ids(owner, f"{own}&currency=SEK", [])
    [item] = owner.api.get_all(f"/v1/admin/lists/{own}&with=refund")
    assert (item["total"], item["fees"], item["refunds"]) == (euros(4500), euros(400), euros(500))
    assert (item["buyer"]["display_name"], item["seller"]["display_name"]) == ("Bea", "Sam")

    day, one = datetime.date.fromisoformat(item["placed_at"][:10]), datetime.timedelta(days=1)
    expect_ids(owner, f"{own}&from={day - one}&to={day + one}", orders)
    assert refunded in ids(owner, f"{own}&from={day}&to={day}")
    assert refunded not in ids(owner, f"{own}&to={day - one}")
    assert refunded not in ids(owner, f"{own}&from={day + one}")
    for wrong in "from=2026-02-30", "from=2026-02-02&to=2026-02-01", "seller=Sam", "currency=euro":
        problem = owner.api.get(f"/v1/admin/lists/orders?{wrong}").expect(400)
        assert problem["errors"][0]["pointer"] == "?" + wrong.split("&")[-1].split("=")[0]


def test_names_stay_text_in_every_export_and_each_leaves_a_trace(market, owner):
    seller, buyer = market.seller('=HYPERLINK("x")'), market.person("@Bea; Co")
    payouts.onboard(seller)
    order = buy(buyer, seller.sell(title="+1 lamp", price=euros(1250)))
    seller.draft(title="-5")
    buyer.complete(buyer.receive(seller.ship({"order_ids": [order]})))
    payouts.pay_out(seller)
    seller.api.post("/v1/me/seller/coupons", {"code": "-A1", "amount_off": euros(200)}).expect(201)
    name, own = '\'=HYPERLINK("x")', f"seller={seller.id}"
    wait_until(lambda: export(owner, f"coupons?{own}"), "the coupon is listed")

    def cells(query, *columns, separator=","):
        return [[row[one] for one in columns] for row in export(owner, query, separator)]

    assert cells("people?q=hyperlink", "name", "email") == [[name, seller.email]]
    assert cells(f"listings?{own}", "title", "seller") == [["'-5", name], ["'+1 lamp", name]]
    assert cells(f"orders?{own}", "id", "title", "buyer", "seller", "total", "fees") == [
        [order, "'+1 lamp", "'@Bea; Co", name, "12.50", "1.25"]
    ]
    assert cells(f"payouts?{own}&separator=semicolon", "seller", "amount", separator=";") == [
        [name, "11,25"]
    ]
    assert cells(f"coupons?{own}", "code", "seller", "amount_off") == [["'-A1", name, "2.00"]]

    def traces():
        blocks = owner.api.get_all("/v1/admin/audit-log?topic=staff")
        entries = [one for block in blocks for one in block["entries"]]
        return {one["action"] for one in entries if one["actor_id"] == owner.id}

    wanted = {f"GET /v1/admin/exports/{one}" for one in (*LISTS.values(), "coupons")}
    wait_until(lambda: traces() >= wanted, "the audit log has the exports", show=traces)


def test_an_export_of_several_parts_has_each_item_once(market, owner, seller):
    drafts = [seller.draft()["id"] for _ in range(260)]
    payouts.wait_for(lambda: len(ids(owner, f"listings?seller={seller.id}")), 260)
    for query in f"listings?seller={seller.id}", "listings?status=draft":
        rows = [row for row in export(owner, query) if row["seller_id"] == seller.id]
        assert sorted(row["id"] for row in rows) == sorted(drafts)


def test_administrators_issue_the_coupons_of_the_market(market, owner, seller, buyer):
    body = {"code": "autumn", "percent_off": 10}
    assert owner.api.post("/v1/admin/coupons", body).expect(201)["seller_id"] is None
    seller.api.post("/v1/me/seller/coupons", {"code": "MINE", "percent_off": 5}).expect(201)
    cart = buyer.add_to_cart(buyer.cart(), seller.sell())
    buyer.api.post(f"/v1/carts/{cart['id']}/coupons/AUTUMN", {}).expect(200)
    buyer.pay(buyer.check_out_cart(cart))

    def listed(query):
        found = owner.api.get_all(f"/v1/admin/lists/coupons?{query}")
        return [(one["coupon"]["code"], one["coupon"]["used"]) for one in found]

    payouts.wait_for(lambda: listed("with=market"), [("AUTUMN", 1)])
    assert listed("q=ine") == [("MINE", 0)]
    owner.api.delete("/v1/admin/coupons/MINE").expect(404)
    owner.api.delete("/v1/admin/coupons/autumn").expect(200)
    payouts.wait_for(lambda: listed("status=disabled"), [("AUTUMN", 1)])


# -- the lists equal the entities ------------------------------------------------------------------


def expect_lists_equal_entities(staff, document, entities):
    """Each entity is once in its list and once under its own status, and nothing else is listed."""
    operator = staff.market.operator()

    def status_of(entity):
        state = operator.get(f"/admin/entities/{entity}").expect(200)["state"]
        if not entity.startswith("usr_"):
            return state["phase"]
        return state["access"]["standing"] if state["phase"] == "active" else None

    def difference(prefix, name):
        stored = [(one, status_of(one)) for one in entities if one.startswith(f"{prefix}_")]
        stored = sorted(one for one in stored if one[1])
        assert stored, name
        listed = staff.api.get_all(f"/v1/admin/lists/{name}")
        parameters = document.content["paths"][f"/v1/admin/lists/{name}"]["get"]["parameters"]
        [statuses] = [one["schema"]["enum"] for one in parameters if one["name"] == "status"]
        by_status = [(one, is_) for is_ in statuses for one in ids(staff, f"{name}?status={is_}")]
        in_all = [(one["id"], one["status"]) for one in listed]
        return [(found, stored) for found in (sorted(in_all), sorted(by_status)) if found != stored]

    for one in LISTS.items():
        payouts.wait_for(lambda one=one: difference(*one), [])


def test_the_lists_equal_the_entities_through_changes_and_splits(start_node, document):
    node = start_node(OPTIONS | {"cluster.partitions": 1})
    market = Market(node.http, node.admin)
    staff = market.staff("administrator")
    entities = [staff.id]
    for move in ("split", 0), ("merge", 1):
        seller, buyer, banned = market.seller(), market.person(), market.person()
        payouts.onboard(seller)
        listing, paused = seller.sell(quantity=3), seller.sell()
        orders = [buy(buyer, listing) for _ in range(3)]
        ctl(node, *move)
        buyer.complete(buyer.receive(seller.ship({"order_ids": orders})))
        buyer.api.post(f"/v1/orders/{orders[1]}/cancel").expect(200)
        seller.change_status(paused, "pause")
        staff.api.post(f"/v1/admin/users/{banned.id}/ban", {"reason": "spam"}).expect(200)
        entities += [seller.id, buyer.id, banned.id, listing["id"], paused["id"], *orders]
        entities.append(payouts.pay_out(seller)["id"])
        expect_lists_equal_entities(staff, document, entities)


@pytest.mark.parametrize("name", releases.names())
def test_the_lists_of_an_upgraded_market_equal_its_entities(name, document):
    release = releases.Release(name)
    with release.make_clock() as clock:
        stopped = Node(release.market["options"], clock=clock)
        release.extract("data", stopped.directory)
        with stopped as node:
            staff = Market(node.http, node.admin).staff("administrator")
            wait_until(
                lambda: staff.api.get("/v1/admin/overview/progress").json.get("is_complete"),
                "the lists are filled in",
                30,
            )
            expect_lists_equal_entities(staff, document, [staff.id, *release.entities])
            coupons = [one for one in release.entities if one.startswith("cpn_")]
            assert sorted(row["id"] for row in export(staff, "coupons")) == sorted(coupons)


def test_a_deleted_person_leaves_no_name_or_title_in_the_lists(market, owner, leaving):
    wait_until_erased(market, leaving.id)
    expect_ids(owner, "people?q=Wilhelmina", [])
    expect_ids(owner, "listings?q=Harpsichord", [])
    [row] = [one for one in export(owner, "listings") if one["seller_id"] == leaving.id]
    assert row["title"] == row["seller"] == ""
