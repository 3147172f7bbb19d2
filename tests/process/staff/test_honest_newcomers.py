"""The safeguards let honest newcomers pass, or give them a way on.

honest_newcomers.jsonl is model-written and model-labelled, without sight of the rules."""

import json
import pathlib

import pytest
from harness.auctions import wait_for_mail
from harness.market import change_market
from harness.parcels import RECIPIENT
from harness.payouts import wait_for
from harness.pictures import encode, photograph, upload
from harness.story import CARD, DECLINED_CARD, Market, euros

LINK = "More photos at https://example.com/jacket"


@pytest.fixture(autouse=True)
def open_to_everybody(node):
    change_market(node, membership={"on": False})


def try_to_send(person, room, text):
    return person.api.post(f"/v1/rooms/{room['id']}/messages", {"client_msg_id": "1", "text": text})


def try_text(market, one):
    """Returns the response to a new account that sends this text."""
    seller, buyer = market.seller(), market.person()
    if one["kind"] == "listing":
        draft = seller.draft(title=one["title"], description=one["description"])
        return seller.api.post(f"/v1/listings/{draft['id']}/publish")
    listing = seller.sell()
    if one["kind"] == "address":
        address = {name: text for name, text in one.items() if name not in ("kind", "language")}
        return buyer.api.post_with_key(
            "/v1/checkouts", {"listing_id": listing["id"], "quantity": 1, "address": address})
    if one["situation"] == "order":
        path = f"/v1/orders/{buyer.buy(listing)['order_ids'][0]}/conversation"
        return try_to_send(seller, seller.api.post(path, {}).expect(200, 201), one["text"])
    room = buyer.open_room(listing)
    if one["situation"] == "reply":
        buyer.send_message(room, "Hello")
    return try_to_send(seller if one["situation"] == "reply" else buyer, room, one["text"])


def test_few_honest_texts_are_held_and_none_is_refused(market, figure):
    lines = pathlib.Path(__file__).with_name("honest_newcomers.jsonl").read_text().splitlines()
    responses = {line: try_text(market, json.loads(line)) for line in lines}
    assert len(lines) == 300
    assert {line: str(one) for line, one in responses.items() if one.status >= 300} == {}
    held = [line for line, one in responses.items()
            if one.json.get("case_id") or one.json.get("status") == "pending_review"]
    figure(f"{len(held)} of {len(lines)} honest texts are held")
    assert len(held) <= 3, held


@pytest.mark.parametrize("one", [
    {"kind": "listing", "title": "Jacket", "description": "Bought at zalando.de last winter"},
    {"kind": "listing", "title": "Polka dot co-ord set", "description": "Worn once"},
    {"kind": "message", "situation": "order", "text": "00340434161094042557, see dhl.de"},
    {"kind": "listing", "title": "Sofa", "description": "Abholung Hauptstr. 5, 2.OG.li"},
    {"kind": "message", "situation": "order",
     "text": "https://www.dhl.de/de/privatkunden/pakete-empfangen/verfolgen.html?piececode=0034"},
    *({"kind": "address", **RECIPIENT, "line2": text}
      for text in ("2.OG.li", "Ctra.de Madrid 12", "c/o Example.com GmbH", "Fam.de Jong")),
])
def test_words_that_only_look_like_links_pass(market, one):
    sent = try_text(market, one).expect(200, 201)
    assert not sent.get("case_id") and sent.get("status") != "pending_review"


@pytest.mark.parametrize("text", [
    "https://www.dhl.de/x,pay-here.com/now", "dhl.de/go?to=https://pay-here.com", "dhl.de.pay.top",
    "zalando.de/pay-here", "dhl-pay.de", "og.li/pay"])
def test_a_well_known_name_hides_no_other_link(market, text):
    sent = try_text(market, {"kind": "message", "situation": "enquiry", "text": f"See {text}"})
    assert sent.expect(201)["case_id"]


def test_a_refused_link_names_its_field(market):
    refused = try_text(market, {"kind": "address", **RECIPIENT, "line2": "www.pay-here.top"})
    assert [one["pointer"] for one in refused.expect(422)["errors"]] == ["/address/line2"]


def test_a_carrier_and_a_shop_can_be_named_in_an_order(seller, buyer):
    path = f"/v1/orders/{buyer.buy(seller.sell())['order_ids'][0]}"
    seller.api.post(f"{path}/ship", {"carrier": "post.ch"}).expect(200)
    buyer.api.post(f"{path}/confirm-receipt").expect(200)
    buyer.api.post_with_key(f"{path}/request-return",
                            {"reason": "Smaller than on zara.com"}).expect(200)


def test_different_things_share_a_title_and_a_request_goes_to_many(market, seller, buyer):
    for number in range(7):
        photo = upload(seller, encode(photograph(number)))["id"]
        assert seller.sell(title="T-Shirt", images=[photo])["status"] == "published"
    text = "Hi, could you send me the pit to pit measurement please. Thanks"
    for _ in range(4):
        assert not buyer.send_message(buyer.open_room(market.seller().sell()), text)["case_id"]


def test_a_held_listing_says_why_and_is_corrected_without_staff(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller, moderator = market.seller(), market.staff("moderator")
    held = seller.sell(description=LINK)
    assert (held["status"], "edit" in held["allowed_actions"]) == ("pending_review", True)
    check = seller.api.post("/v1/text-checks?held_in=any", {"text": LINK}).expect(200)
    assert check["held_words"] == ["https://example.com/jacket"]
    wait_for(lambda: seller.api.get(f"/v1/cases/{held['case_id']}").json.get("reasons"),
             ["safeguards.newcomer_link"])
    wait_for(lambda: moderator.api.get("/v1/admin/to-do").expect(200)["counts"],
             [{"kind": "held_content", "count": 1}])
    assert seller.edit(held, title="Jacket")["status"] == "pending_review"
    assert seller.edit(held, description="Ask for more photos")["status"] == "published"
    wait_for(lambda: moderator.api.get_all("/v1/admin/cases"), [])


def test_a_released_listing_is_mailed_with_the_result(market, seller):
    case = f"/v1/admin/cases/{seller.sell(description=LINK)['case_id']}"
    staff = market.staff("moderator").api
    wait_for(lambda: staff.post(f"{case}/claim").status, 200)
    staff.post_with_key(f"{case}/decide", {"decision": "approve"}).expect(200)
    assert "Your content is approved" in str(wait_for_mail(seller, "case.decided"))


def test_the_approval_of_a_withdrawn_edit_is_not_mailed_as_visible(market, seller):
    listing = seller.sell(description="Hardly used")
    held = seller.edit(listing, description=LINK)
    assert seller.edit(held, description="Hardly used")["case_id"] is None
    case, staff = f"/v1/admin/cases/{held['case_id']}", market.staff("moderator").api
    wait_for(lambda: staff.post(f"{case}/claim").status, 200)
    staff.post_with_key(f"{case}/decide", {"decision": "approve"}).expect(200)
    [mail] = [one for one in wait_for_mail(seller, "case.decided") if one["type"] == "case.decided"]
    assert "is visible" not in mail["subject"]
    assert "unless it has been withdrawn" in " ".join(mail["text"].split())


def test_an_approved_member_may_link(node, market, seller):
    change_market(node, membership={"on": True})
    market.staff("moderator").api.post(f"/v1/admin/members/{seller.id}/approve").expect(200)
    seller.use_session(seller.log_in()[0])
    assert seller.sell(description=LINK)["status"] == "published"


def test_a_large_cart_is_paid_at_once_and_reserves_nothing_after_a_decline(seller, buyer):
    cart = buyer.cart()
    listings = [seller.sell(title=f"Baby vest {number}", price=euros(200)) for number in range(12)]
    for listing in listings:
        buyer.add_to_cart(cart, listing)
    checkout = buyer.check_out_cart(cart)
    buyer.try_to_pay(checkout, DECLINED_CARD).expect_problem(402, "payment_declined")
    wait_for(lambda: [seller.get_listing(one)["available"] for one in listings], [1] * 12)
    assert len(buyer.pay(checkout, CARD)["order_ids"]) == 1
