"""An id of another kind outside the path. The harness checks each response against the document."""

from harness.story import euros

OPTIONS = {"cluster.partitions": 1}


def test_an_id_of_another_kind_gets_a_documented_404(market, buyer):
    buyer.api.get(f"/v1/offers?role=seller&listing_id={buyer.id}").expect_problem(404, "not_found")
    debt = {"seller_id": buyer.cart()["id"], "amount": euros(100)}
    market.operator().post_with_key("/admin/debts/write-off", debt).expect_problem(404, "not_found")
