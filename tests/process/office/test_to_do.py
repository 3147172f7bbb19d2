"""The list "To do": what waits for staff is a row, is mailed, and can be ended in the browser."""

import email
import email.policy

import pytest
from harness.codes import confirm
from harness.fake_stripe import FakeStripe
from harness.mail_server import MailServer
from harness.market import change_market, owner
from harness.payouts import deliver, wait_for
from harness.story import Market, euros
from harness.visitors import mail_of_type, mails_to, notice_about
from harness.waiting import wait_until

TO_DO = "/v1/admin/to-do"
QUICK = {"cluster.partitions": 2, "trouble.interval_ms": 100}


@pytest.fixture
def stripe():
    with FakeStripe(has_delays=False) as running:
        running.top_up(100_000)
        yield running


@pytest.fixture
def market(start_node, stripe):
    node = start_node(QUICK | stripe.node_options())
    stripe.deliver_to(node.http)
    return Market(node.http, node.admin)


@pytest.fixture
def olivia(market):
    return market.staff("administrator", "Olivia")


def rows_of(person, query=""):
    return person.api.get(TO_DO + query).expect(200)["data"]


def wait_for_kinds(person, *kinds):
    wait_for(lambda: sorted(one["kind"] for one in rows_of(person)), sorted(kinds))
    return rows_of(person)


def notice_of(person, name):
    def found():
        return [one for one in person.api.get_all("/v1/notifications") if one["type"] == name]

    return wait_until(found, f"the notification {name}")[0]


def request(person, operation, subject, path="solo-approvals", **details):
    body = {"operation": operation, "subject_id": subject, "reason": "Checked."} | details
    return person.api.post_with_key(f"/v1/admin/{path}", body).expect(201)


def last_intent(stripe):
    return stripe.find("payment_intent")[-1]


def test_a_failed_refund_names_its_order_and_is_retried_by_two_people(market, stripe, olivia):
    seller, buyer, support = market.seller(), market.person(), market.staff("support")
    order = deliver(seller, buyer)
    body = {"order_id": order, "amount": euros(2000)}
    refund = seller.api.post_with_key("/v1/refunds", body).expect(201)
    stripe.fail_refund(wait_until(lambda: stripe.find("refund", status="succeeded"), "a refund")[0])

    [row] = wait_for_kinds(support, "failed_refund")
    assert (row["order_id"], row["amount"], row["person"]["id"]) == (order, euros(2000), buyer.id)
    assert row["title"]
    assert rows_of(market.staff("moderator")) == []
    assert "€20.00" in notice_of(olivia, "staff.work_arrived")["text"]

    asked = request(support, "retry_refund", row["subject_id"], "approvals", refund_id=refund["id"])
    wait_for_kinds(support, "failed_refund", "approval")
    assert len(stripe.find("refund")) == 1
    olivia.api.post(f"/v1/admin/approvals/{asked['id']}/approve").expect(200)
    wait_for_kinds(support)
    wait_for(lambda: [one["status"] for one in stripe.find("refund")], ["failed", "succeeded"])


def test_an_owner_accepts_a_difference_only_with_its_amount(market, stripe, olivia):
    market.person().buy(market.seller().sell())
    stripe.book("charge", 1500)
    olivia.api.post("/v1/admin/books/compare", {}).expect(200)
    [row] = wait_for_kinds(olivia, "book_difference")
    assert row["amount"] == euros(1500)
    assert rows_of(market.staff("support")) == []

    stale = request(olivia, "accept_difference", "books", difference=euros(1400))
    path = f"/v1/admin/approvals/{stale['id']}"
    wait_for(lambda: olivia.api.get(path).expect(200)["status"], "failed")
    request(olivia, "accept_difference", "books", difference=euros(1500))
    wait_for_kinds(olivia)


def test_a_fraud_warning_stops_the_parcel_until_it_is_dismissed(market, stripe, olivia):
    seller, buyer = market.seller(), market.person()
    path = f"/v1/orders/{buyer.buy(seller.sell())['order_ids'][0]}"
    stripe.warn_of_fraud(last_intent(stripe))
    wait_for(lambda: seller.api.get(path).expect(200)["timers"], [])
    assert notice_of(seller, "order.inquiry_opened")["subject"].startswith("Do not send yet")

    [row] = wait_for_kinds(olivia, "fraud_warning")
    olivia.api.post(f"/v1/admin/payments/{row['subject_id']}/dismiss-warning").expect(200)
    assert "Please ship" in notice_of(seller, "order.sending_resumed")["text"]
    assert seller.api.get(path).expect(200)["timers"]
    wait_for_kinds(olivia)


def test_staff_read_and_complete_the_evidence(market, stripe, olivia):
    seller, buyer = market.seller(), market.person()
    body = {"order_id": deliver(seller, buyer), "amount": euros(2000)}
    seller.api.post_with_key("/v1/refunds", body).expect(201)
    wait_until(lambda: stripe.find("refund"), "the refund")
    dispute = stripe.open_dispute(last_intent(stripe), amount=8000)
    dispute["evidence"] = {"uncategorized_text": "Saved at Stripe.", "customer_name": "A. Berg"}
    [row] = wait_for_kinds(olivia, "chargeback")
    assert row["due_at"]

    path, body = f"/v1/admin/payments/{row['subject_id']}/evidence", {"provider_ref": dispute["id"]}
    draft = olivia.api.post_with_key(f"{path}-draft", body).expect(200)
    assert "refund of 20.00" in draft["course"]
    assert dispute["status"] == "needs_response"
    olivia.api.post_with_key(path, body | {"argument": "She has it."}).expect(204)
    assert dispute["evidence"]["uncategorized_text"].startswith("Saved at Stripe.\n\nShe has it.")
    assert dispute["evidence"]["customer_name"] == "A. Berg"
    wait_for_kinds(olivia)


def test_one_search_finds_an_order_by_title_and_by_stripes_ids(market, stripe, olivia):
    seller, buyer = market.seller(), market.person()
    buyer.buy(seller.sell())
    [order] = buyer.buy(seller.sell(title="Green teapot"))["order_ids"]
    intent = last_intent(stripe)

    def found(words):
        listed = olivia.api.get(f"/v1/admin/lists/orders?q={words}").expect(200)
        return [one["id"] for one in listed["data"]]

    for words in "teapot", intent["id"], stripe.find("charge")[-1]["id"]:
        wait_for(lambda words=words: found(words), [order])
    assert found("pi_unknown") == found("ch_a%2Fb") == []


def test_the_mail_of_a_purchase_has_the_number_to_search_for(start_node, tmp_path):
    with MailServer(tmp_path) as server:
        node = start_node(server.options | {"mail.from": "shop@example.org"})
        market = Market(node.http, node.admin)
        [order] = market.person().buy(market.seller().sell())["order_ids"]
        mail = email.message_from_bytes(server.take(), policy=email.policy.SMTP)
        assert f"{order[-8:-4]}-{order[-4:]}" in mail.get_body(["plain"]).get_content()


def test_notices_are_mailed_at_once_and_a_ban_closes_the_cases(start_node):
    node = start_node(QUICK)
    change_market(node, duties={"notices": {"on": True}})
    olivia, market = owner(node), Market(node.http, node.admin)
    confirm(olivia, "verify_email")
    seller, reporter = market.seller(), market.person()
    reported, illegal = seller.sell(), seller.sell()
    reporter.api.post("/v1/reports", {"target_id": reported["id"], "reason": "fraud"}).expect(204)
    assert "1 report" in mail_of_type(market, olivia.email, "staff.work_waits")["text"]
    market.visitor().post_with_key("/v1/notices", notice_about(illegal, "v@a.example")).expect(201)
    wait_for_kinds(olivia, "report", "notice")
    [row] = rows_of(olivia, "?kind=notice")
    mail = mail_of_type(market, olivia.email, "staff.work_arrived")
    assert f"/staff/to-do/{row['subject_id']}" in mail["text"]

    reasons = {"reason": "fraud", "reference": "Section 7"}
    olivia.api.post(f"/v1/admin/users/{seller.id}/ban", reasons).expect(200)
    wait_for(lambda: rows_of(olivia, "?kind=report"), [])
    names = [one["type"] for one in mails_to(market, olivia.email)]
    assert names.count("staff.work_arrived") == 1


def test_a_new_colour_notifies_nobody_and_new_fees_do(start_node):
    node = start_node(QUICK)
    olivia = owner(node)
    for members in {"colour": "#123456"}, {"fees": []}:
        current = olivia.api.get("/v1/market")
        changed = current.json | members
        olivia.api.put("/v1/admin/market", changed, if_match=current.etag).expect(200)
    assert "fees" in notice_of(olivia, "staff.settings_changed")["text"]
    assert "colour" not in str(olivia.api.get_all("/v1/notifications"))
