"""Postage in the books, the alarm for shipments, and the addresses of a label as personal data."""

from harness.books import verify
from harness.erasure import PROMPT_DELETION, Canaries, export, wait_until_erased
from harness.operating import metric
from harness.parcels import RECIPIENT, SENDER, Parcel
from harness.payouts import wait_for
from harness.story import Market
from harness.waiting import wait_until

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 4, "payments.comparison_grace_ms": 0,
                             "payments.comparison_interval_ms": 200}
HAS_SHIFTED_CLOCK = True


def scan(market, parcel, kind):
    market.operator().post(f"/sandbox/shipments/{parcel.id}/scans", {"kind": kind}).expect(200)


def wait_for_books(market, **expected):
    def read():
        books = market.operator().get("/admin/books").expect(200)
        found = books["currencies"][0] if books["currencies"] else {}
        return books["is_balanced"], {name: found.get(name) for name in expected}

    wait_for(read, (True, expected))


def test_the_sold_mail_says_when_the_seller_gets_the_postage(market):
    seller = market.seller()
    parcel = Parcel(seller, market.person())
    [text] = wait_until(lambda: [one["text"] for one in seller.api.get_all("/v1/notifications")
                                 if one["type"] == "order.placed"], "the seller is notified")
    assert ("You get €40.50. If you send the parcel without a label from Resale Hub, you also get "
            "the postage of €4.90.") in text
    shipped = seller.api.post(f"{parcel.path}/ship", {"carrier": "DHL"}).expect(200)
    assert shipped["earning"]["amount"] == 4050 + 490


def test_the_books_follow_a_parcel_there_and_back(start_node):
    """The item costs 45.00 and the postage 4.90, of which the carrier takes 4.00."""
    node = start_node(OPTIONS)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    parcel = Parcel(seller, buyer)
    wait_for_books(market, balance=4990, income=450, owed=4540, withdrawable=450)
    parcel.request_label().wait_for("ready")
    assert parcel.label().body.startswith(b"%PDF") and parcel.label(buyer).status == 404
    assert market.staff("support").api.get(f"/v1/admin/shipments/{parcel.id}").status == 200
    assert seller.api.get(f"/v1/admin/shipments/{parcel.id}").status == 403
    scan(market, parcel, "delivered")
    parcel.wait_for_order("delivered")
    assert parcel.label().status == 409
    wait_for_books(market, income=540, postage=90, carrier_charges=400, owed=4050, withdrawable=940)

    parcel.request_return_label().wait_for("ready")
    assert parcel.label(buyer).status == 200 and parcel.label().status == 404
    scan(market, parcel, "accepted")
    parcel.wait_for_order("return_shipped")
    seller.api.post(f"{parcel.path}/receive-return", {"restock": True}).expect(200)
    # The buyer has paid the return label, and the seller owes the first one.
    wait_for_books(market, balance=490, income=180, carrier_charges=800, seller_debts=490,
                   withdrawable=490)
    assert parcel.order()["totals"]["refunded"]["amount"] == 4500
    sums = verify(market.admin)["ledger"][0]
    assert [sums[name] for name in ("postage_held", "postage", "carrier", "sellers")] == [
        0, 180, 800, -490]


def test_a_refused_label_raises_an_alarm_until_it_is_dismissed(node, market, seller, buyer):
    parcel, operator = Parcel(seller, buyer), market.operator()
    parcel.request_label(SENDER | {"postal_code": "00000"})
    assert parcel.wait_for("failed")["failure"] == "invalid_address"
    assert operator.get_all("/admin/shipments/stuck") == []
    operator.put(f"/sandbox/shipments/{parcel.id}/behaviour", {"behaviour": "refuses"}).expect(200)
    wait_for(lambda: parcel.order()["labels"]["outbound"]["status"], "failed")
    parcel.request_label()
    wait_for(lambda: metric(node, "resalehub_shipments_stuck"), 1)
    assert [one["trouble"] for one in operator.get_all("/admin/shipments/stuck")] == ["refused"]
    operator.post(f"/admin/shipments/{parcel.id}/dismiss", {}).expect(200)
    wait_for(lambda: metric(node, "resalehub_shipments_stuck"), 0)


def test_each_address_of_a_label_is_exported_and_erased_with_its_owner(market, seller, buyer):
    canary, operator = Canaries(), market.operator()
    parcel = Parcel(seller, buyer, RECIPIENT | {"line1": canary("buyer")})
    parcel.request_label(SENDER | {"line1": canary("seller")}).wait_for("ready")
    parcel.cancel().wait_for("voided")

    def stored():
        return canary.found_in([operator.get(f"/admin/entities/{one}?history=1").body
                                for one in (parcel.id, parcel.order_id)])

    assert stored() == {"buyer", "seller"}
    for person, own, left in [(seller, "seller", {"buyer"}), (buyer, "buyer", set())]:
        files = [content for name, content in export(person).items() if parcel.id in name]
        assert canary.found_in(files) == {own}
        wait_until(lambda who=person: who.api.delete("/v1/me").status == 202, "no money is open")
        wait_until_erased(market, person.id)
        assert stored() == left
