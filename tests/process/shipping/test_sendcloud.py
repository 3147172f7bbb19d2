"""The driver for Sendcloud against an imitation: one label, one booking, one notice."""

import subprocess

import pytest

from harness import books
from harness.fake_sendcloud import PDF, SECRET, FakeSendcloud, error, post_webhook
from harness.fake_stripe import FakeStripe
from harness.node import Node, run_program
from harness.parcels import RECIPIENT, SENDER, Parcel, points_near
from harness.shims import KillAfterSync
from harness.story import Market
from harness.waiting import wait_until
from harness.writers import CONNECTION_ERRORS

BOOKED = ("label", 550)  # dhl_de:paket, rounded up
VOIDED = ("label_void", 550)
COMMITS_MAX = 100


@pytest.fixture(scope="module")
def sendcloud():
    with FakeSendcloud() as service:
        yield service


@pytest.fixture(scope="module")
def node(sendcloud):
    with Node(sendcloud.node_options() | {"sendcloud.timeout_ms": 1500}) as running:
        yield running


@pytest.fixture
def parcel(seller, buyer):
    return Parcel(seller, buyer)


def the_label(sendcloud, parcel):
    """Waits for the label, checks that there is only one, and returns it as Sendcloud has it."""
    parcel.wait_for("ready")
    [bought] = sendcloud.bought_for(parcel.id)
    return bought


def service_of(bought):
    return bought["ship_with"]["properties"]["shipping_option_code"]


def test_a_parcel_goes_there_and_back_with_the_cheapest_fitting_service(sendcloud, node, parcel):
    bought = the_label(sendcloud, parcel.request_label())
    assert service_of(bought) == "dhl_de:paket"
    assert bought["from_address"]["name"] == SENDER["name"]
    assert [(one["address_line_1"], one["house_number"], one["email"])
            for one in (bought["from_address"], bought["to_address"])] == [
        ("Große Straße", "5", parcel.seller.email), ("Torstraße", "1", parcel.buyer.email)]
    assert "/fetch-shipping-options" not in {one.path for one in sendcloud.requests}
    shown = parcel.wait_for("ready")
    assert (shown["carrier"], shown["tracking_url"]) == (
        "DHL", bought["parcels"][0]["tracking_url"])
    assert parcel.label().body == PDF
    assert post_webhook(node, sendcloud.set_status(bought, "COLLECTED_BY_CUSTOMER")) == 204
    parcel.wait_for_order("delivered")

    back = the_label(sendcloud, parcel.request_return_label())
    assert (back["from_address"], back["to_address"]) == (
        bought["to_address"], bought["from_address"])
    assert parcel.label(parcel.buyer).body == PDF
    assert post_webhook(node, sendcloud.set_status(back, "TO_SORTING")) == 204
    parcel.wait_for_order("return_shipped")
    parcel.wait_for_bookings(BOOKED)


def test_a_pickup_point_decides_the_carrier_and_the_service(sendcloud, seller, buyer):
    shop, locker, station = points_near(buyer).expect(200)["data"]
    assert sendcloud.requests[-1].query["address"] == "Torstraße 1 10119 Berlin"
    assert (shop["point"]["name"], shop["distance_m"], locker["is_locker"]) == ("Späti", 120, True)
    assert shop["opening_hours"] == ["09:00-12:00, 14:00-18:00"] * 6 + [""]
    assert [one["needs_post_number"] for one in (shop, locker, station)] == [False, False, True]
    to = RECIPIENT | {"phone": "+4915112345678", "post_number": "12345678"}
    for found, expected in [(shop, ("dpd:shop", "1", 450)), (locker, ("dpd:locker", "2", 300)),
                            (station, ("dhl_de:packstation", "5", 410))]:
        parcel = Parcel(seller, buyer, to, found["point"]).request_label()
        bought = the_label(sendcloud, parcel)
        assert bought["to_address"].get("po_box") == ("12345678" if found is station else None)
        assert (service_of(bought), bought["to_service_point"]["id"]) == expected[:2]
        parcel.wait_for_bookings(("label", expected[2]))

    sendcloud.faults["service-points"] = [lambda _: (503, {})]
    points_near(buyer).expect_problem(502, "provider_error")


@pytest.mark.parametrize("later", [[], [lambda _: error(400, "invalid", "No longer offered.")]],
                         ids=["duplicate", "refused"])
def test_a_lost_answer_buys_one_label(sendcloud, parcel, later):
    lost = (502, {}) if later else None
    sendcloud.faults["announce"] = [lambda run: run() and lost, *later]
    # The second attempt does not find the first one's shipment yet.
    sendcloud.faults["shipments"] = [lambda _: (404, {}), lambda _: (200, {"data": None})]
    the_label(sendcloud, parcel.request_label().request_label())
    assert not sendcloud.faults["announce"]
    parcel.wait_for_bookings(BOOKED)
    wait_until(lambda: parcel.notices(parcel.seller).count("shipment.label_created") == 1,
               "the seller gets one notice")


def test_the_driver_pauses_as_long_as_the_rate_limit_says(sendcloud, node, parcel):
    sendcloud.faults["announce"] = [lambda _: (429, {}, "Retry-After: 1")]
    the_label(sendcloud, parcel.request_label())
    first, second = [one for one in sendcloud.requests if one.path.endswith("announce")][-2:]
    assert second.at - first.at >= 1
    assert "status 429" in node.log_text() and SECRET not in node.log_text()


def test_a_refused_label_costs_nothing_and_can_be_requested_again(sendcloud, node, parcel):
    def failure():
        wait_until(lambda: parcel.order()["labels"]["outbound"]["status"] == "failed", "it fails")
        return parcel.wait_for("failed")["failure"]

    parcel.request_label(SENDER | {"postal_code": "99999"})
    assert failure() == "invalid_address"
    sendcloud.faults["announce"] = [sendcloud.failing_announcement(400)]
    parcel.request_label()
    assert (failure(), parcel.bookings()) == ("other", [])
    the_label(sendcloud, parcel.request_label())
    parcel.wait_for_bookings(BOOKED)
    assert "Große Straße" not in node.log_text()

    sendcloud.faults["shipping-options"] = [lambda _: (500, {})]  # so the payment is not checked
    abroad = Parcel(parcel.seller, parcel.buyer, RECIPIENT | {"country": "IT"}).request_label()
    assert abroad.wait_for("failed")["failure"] == "no_service"


def test_an_outage_of_the_carrier_is_retried_after_a_pause(sendcloud, node, parcel):
    def announced():
        return [one.json["external_reference_id"] for one in sendcloud.requests
                if one.path.endswith("announce") and one.json.get("order_number") == parcel.id]

    outage = sendcloud.failing_announcement(500, age_s=1)
    sendcloud.faults["announce"] = [outage, outage, lambda run: run() and (502, {})]
    parcel.request_label()
    wait_until(lambda: node.log_text().count("cannot reach the carrier") >= 2, "the call waits")
    assert len(announced()) == 2 and parcel.wait_for("buying")
    sendcloud.find(announced()[-1])[0]["parcels"][0]["updated_at"] = "2020-01-01T00:00:00Z"
    the_label(sendcloud, parcel)
    assert len(announced()) == 3
    parcel.wait_for_bookings(BOOKED)


def test_a_long_outage_ends_as_a_refusal_after_five_announcements(sendcloud, parcel):
    sendcloud.faults["announce"] = [sendcloud.failing_announcement(500, age_s=600)] * 5
    assert parcel.request_label().wait_for("failed")["failure"] == "other"
    assert not sendcloud.faults.pop("announce") and not sendcloud.bought_for(parcel.id)


def test_a_parcel_that_came_back_unnoticed_does_not_count_as_delivered(sendcloud, node, parcel):
    bought = the_label(sendcloud, parcel.request_label())
    sendcloud.faults[bought["parcels"][0]["tracking_number"]] = [lambda _: (503, {})]
    for status in "PICKED_UP_BY_DRIVER", "REFUSED_BY_RECIPIENT", "RETURNED_TO_SENDER":
        sendcloud.set_status(bought, status)
    assert post_webhook(node, sendcloud.set_status(bought, "DELIVERED")) == 204
    assert {one["kind"] for one in parcel.wait_for("returned")["scans"]} == {
        "accepted", "delivery_failed", "returned_to_sender", "delivered"}
    books.verify(node.admin)
    assert parcel.order()["status"] != "delivered"


@pytest.mark.parametrize("status", [403, 404])
def test_without_a_history_the_current_status_counts(sendcloud, node, parcel, status):
    bought = the_label(sendcloud, parcel.request_label())
    sendcloud.faults[bought["parcels"][0]["tracking_number"]] = [lambda _: (status, {})]
    sendcloud.set_status(bought, "SORTED")
    assert post_webhook(node, sendcloud.set_status(bought, "DELIVERED")) == 204
    assert [one["kind"] for one in parcel.wait_for("delivered")["scans"]] == ["delivered"]


def test_scans_out_of_order_and_three_times_move_the_order_once(sendcloud, node, parcel):
    bought = the_label(sendcloud, parcel.request_label())
    sent = sendcloud.set_status(bought, "PICKED_UP_BY_DRIVER")
    assert post_webhook(node, sent) == 204
    parcel.wait_for_order("shipped")
    later = [sendcloud.set_status(bought, one)
             for one in ("SORTED", "DRIVER_ON_ROUTE", "DELIVERED")]
    for event in [*reversed(later), sent] * 3:
        assert post_webhook(node, event) == 204
    parcel.wait_for_order("delivered")
    # The carrier itself reports an earlier scan late.
    assert post_webhook(node, sendcloud.set_status(bought, "DRIVER_ON_ROUTE")) == 204
    wait_until(lambda: parcel.wait_for("delivered")["scans"][-1]["kind"] == "out_for_delivery",
               "the late scan is stored")
    books.verify(node.admin)
    assert parcel.order()["status"] == "delivered"
    notices = parcel.notices(parcel.buyer)
    assert [notices.count(one) for one in
            ("order.shipped", "order.delivered", "shipment.out_for_delivery")] == [1, 1, 0]
    assert parcel.bookings() == [BOOKED]


def test_only_a_signed_webhook_makes_the_shipment_ask(sendcloud, node, market, parcel):
    event = sendcloud.set_status(the_label(sendcloud, parcel.request_label()), "DELIVERED")
    before = len(sendcloud.requests)
    assert post_webhook(node, event, "another secret") == 400
    market.visitor().post("/v1/hooks/carrier/sendcloud", event).expect_problem(
        400, "invalid_signature")
    assert post_webhook(node, []) == 400
    assert post_webhook(node, {"action": "integration_connected"}) == 204
    assert post_webhook(node, event | {"parcel": {"order_number": "of another shop"}}) == 204
    parcel.seller.api.post(f"/v1/sandbox/shipments/{parcel.id}/scans",
                           {"kind": "delivered"}).expect_problem(404, "not_found")
    books.verify(node.admin)
    assert len(sendcloud.requests) == before and parcel.wait_for("ready")


def test_a_cancellation_voids_the_label_once(sendcloud, node, parcel):
    the_label(sendcloud, parcel.request_label())
    sendcloud.faults["cancel"] = [lambda run: run() and (500, {})]
    parcel.cancel().wait_for("voided")
    parcel.wait_for_bookings(BOOKED, VOIDED)

    sendcloud.queues_cancellations = True
    slow = Parcel(parcel.seller, parcel.buyer).request_label()
    bought = the_label(sendcloud, slow)
    slow.cancel()
    wait_until(lambda: bought["parcels"][0]["status"]["code"] == "CANCELLING", "it is queued")
    sendcloud.queues_cancellations = False
    assert slow.wait_for("voiding") and slow.bookings() == [BOOKED]
    assert post_webhook(node, sendcloud.set_status(bought, "CANCELLED")) == 204
    slow.wait_for_bookings(BOOKED, VOIDED)


def test_a_lost_webhook_is_made_up_for_by_asking(sendcloud, start_node):
    node = start_node(sendcloud.node_options() | {"orders.receive_ms": 56_000})
    market = Market(node.http, node.admin)
    parcel = Parcel(market.seller(), market.person()).request_label()
    sendcloud.set_status(the_label(sendcloud, parcel), "AWAITING_CUSTOMER_PICKUP")
    assert [one["kind"] for one in parcel.wait_for("in_transit")["scans"]] == ["ready_for_pickup"]


def test_a_node_killed_after_any_commit_buys_books_and_announces_once(sendcloud):
    def send(parcel):
        """Like the seller and like Sendcloud, it repeats what was not confirmed."""
        if parcel.id is None:
            parcel.request_label()
        if parcel.id not in events:
            events[parcel.id] = sendcloud.set_status(the_label(sendcloud, parcel), "SORTED")
        wait_until(lambda: post_webhook(node, events[parcel.id]) == 204, "the webhook is accepted")
        parcel.wait_for_order("shipped")

    events, parcels = {}, []
    with KillAfterSync() as killer, Node(sendcloud.node_options() | {"cluster.partitions": 2},
                                         killer.environment) as node:
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person()
        for commits in range(1, COMMITS_MAX):
            parcels.append(Parcel(seller, buyer))
            killer.arm(commits)
            try:
                send(parcels[-1])
                if killer.disarm() < commits:
                    break
                node.wait(seconds=2)
            except CONNECTION_ERRORS:
                node.wait()
            except subprocess.TimeoutExpired:
                break  # the last commit happened just before disarm()
            killer.disarm()
            node.restart()
            send(parcels[-1])
        assert 5 <= len(parcels) < COMMITS_MAX - 1
        books.verify(node.admin)
        for one in parcels:
            assert len(sendcloud.bought_for(one.id)) == 1 and one.bookings() == [BOOKED]
            assert one.notices(seller).count("shipment.label_created") == 1
            assert one.notices(buyer).count("order.shipped") == 1


def doctor(folder, options):
    node = Node(options)
    flags = [one for one in node.command() if one.startswith("--") and "=" in one]
    status, printed, _ = run_program("doctor", "--providers", "--data-dir", folder, *flags,
                                     environment=node.secret_variables())
    node.discard()
    return status, printed


def test_doctor_tries_the_keys_from_a_file_and_buys_nothing(sendcloud, tmp_path):
    (tmp_path / "secret").write_text(SECRET + "\n")
    (tmp_path / "secret").chmod(0o600)
    options = sendcloud.node_options() | {"sendcloud.secret": f"file:{tmp_path}/secret"}
    before = len(sendcloud.requests)
    status, printed = doctor(tmp_path / "data", options)
    assert status == 0 and "ok       Sendcloud: pick-up points" in printed, printed
    assert "unpaid_labels" in printed
    assert "ok       Sendcloud: a free test label" in printed
    letter, cancellation = [one for one in sendcloud.requests[before:] if one.method != "GET"]
    assert service_of(letter.json) == "sendcloud:letter" and cancellation.path.endswith("/cancel")
    sendcloud.faults["announce"] = [lambda _: error(400, "invalid", "No.", "/from_address")]
    assert "/from_address: No." in doctor(tmp_path / "data", options)[1]
    status, printed = doctor(tmp_path / "data", options | {"sendcloud.secret": "wrong"})
    assert status == 1 and "status 401" in printed, printed


def test_a_node_refuses_to_start_with_a_carrier_that_cannot_work(start_node):
    with FakeStripe() as stripe:
        for options, reason in [
            ({"shipping.carrier": "sendcloud"}, "needs sendcloud.secret"),
            ({"sendcloud.secret": SECRET}, "needs shipping.carrier=sendcloud"),
            (stripe.node_options() | {"shipping.carrier": "sandbox"}, "the sandbox's labels"),
        ]:
            with pytest.raises(AssertionError, match=reason):
                start_node(options)
        live = start_node(stripe.node_options())
        points_near(Market(live.http).person()).expect_problem(404, "not_found")
