"""The carrier of the sandbox: its label, its pick-up points, and scans that people play."""

import re
from itertools import pairwise

import pytest

from harness.parcels import RECIPIENT, SENDER, Parcel, points_near

OPTIONS = {"limits.carrier_requests_per_min": 5}


def read_barcode(pdf):
    """Returns the symbols of Code 128, each as the widths of its bars and spaces."""
    bars = [(int(x), int(width)) for x, width in re.findall(rb"(\d+) 600 (\d+) 600 re f", pdf)]
    edges = [edge for x, width in bars for edge in (x, x + width)]
    module = bars[0][1] // 2
    widths = "".join(str((right - left) // module) for left, right in pairwise(edges))
    return re.findall(r"\d{7}$|\d{6}", widths)


def test_the_label_has_both_names_and_the_tracking_number_as_a_barcode(seller, buyer):
    name = "Ольга (Nguyễn) \\ 山田"
    parcel = Parcel(seller, buyer, RECIPIENT | {"name": name}).request_label()
    number = parcel.wait_for("ready")["tracking_number"]
    pdf = parcel.label().body
    texts = [bytes.fromhex(one.decode()).decode("utf-16")
             for one in re.findall(rb"/ActualText <(\w+)>", pdf)]
    assert {name, SENDER["name"], "10119 Berlin", number} <= set(texts)
    assert b"<" + b"Ol'ga (Nguye".hex().encode() in pdf
    offsets = re.findall(rb"(\d{10}) 00000 n", pdf[int(pdf.split()[-2]):])
    assert [pdf[int(one):][:7] for one in offsets] == [b"%d 0 obj" % n for n in range(1, 6)]

    start, s, b, *digits, _, stop = read_barcode(pdf)
    assert (start, s, b, stop) == ("211214", "213113", "131123", "2331112")
    of_digit = ["123122", "123221", "223211", "221132", "221231",
                "213212", "223112", "312131", "311222", "321122"]
    assert digits == [of_digit[int(one)] for one in number[2:]]


def test_the_two_people_and_the_operator_play_the_scans(market, seller, buyer):
    point = points_near(buyer).expect(200)["data"][0]["point"]
    assert (point["name"], point["city"]) == ("Corner Shop", "Berlin")
    parcel = Parcel(seller, buyer, point=point).request_label()
    parcel.wait_for("ready")
    assert "Corner Shop".encode("utf-16-be").hex().encode() in parcel.label().body
    path, operator = f"/sandbox/shipments/{parcel.id}/scans", market.operator()
    market.person("Eve").api.post(f"/v1{path}", {"kind": "delivered"}).expect(404)
    seller.api.post(f"/v1{path}", {"kind": "accepted"}).expect(204)
    parcel.wait_for_order("shipped")
    operator.post(path, {"kind": "ready_for_pickup"}).expect(200)
    buyer.api.post(f"/v1{path}", {"kind": "delivered"}).expect(204)
    parcel.wait_for_order("delivered")
    [label] = next(one["labels"] for one in operator.get_all("/sandbox/shipments")
                   if one["shipment_id"] == parcel.id)
    assert [one["kind"] for one in label["scans"]] == ["accepted", "ready_for_pickup", "delivered"]


def test_the_operator_delays_a_cancellation(market, seller, buyer):
    parcel = Parcel(seller, buyer).request_label()
    parcel.wait_for("ready")
    path, operator = f"/sandbox/shipments/{parcel.id}/behaviour", market.operator()
    operator.put(path, {"behaviour": "cancels_later"}).expect(200)
    parcel.cancel().wait_for("voiding")
    operator.put(path, {"behaviour": "works"}).expect(200)
    parcel.wait_for("voided")


@pytest.mark.parametrize("query, name", [
    ("city=Berlin", "country"), ("country=de&city=Berlin", "country"), ("country=DE", "city"),
    (f"country=DE&postal_code={'1' * 17}", "postal_code")])
def test_a_search_for_points_needs_a_place(buyer, query, name):
    refusal = buyer.api.get(f"/v1/pickup-points?{query}").expect_problem(400, "invalid_parameter")
    assert refusal["errors"][0]["pointer"] == f"?{name}"


def test_each_person_has_a_limit_of_searches(seller, buyer):
    assert [points_near(buyer).status for _ in range(6)] == [200] * 5 + [429]
    points_near(seller).expect(200)
