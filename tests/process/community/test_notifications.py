"""Notifications of a real node, in the inbox and in the sandbox's outbox."""

import json
import re
from datetime import datetime, timedelta
from urllib.parse import urlsplit
from uuid import uuid4

from harness.codes import Mailbox, confirm
from harness.market import change_market
from harness.node import run_program
from harness.shims import ShiftedClock
from harness.story import PASSWORD, Market, euros
from harness.visitors import mails_after_sign_up
from harness.waiting import wait_until

PREFERENCES = "/v1/me/notification-preferences"


def wait_for_items(client, path, count):
    """Returns a list as soon as it has `count` items, and fails if it has more."""
    wait_until(lambda: len(client.get_all(path)) >= count, f"{path} has {count} items")
    items = client.get_all(path, limit=2)
    assert len(items) == count, items
    return items


def inbox(person, count):
    return wait_for_items(person.api, "/v1/notifications", count)


def mails(person, count):
    def sent():
        return mails_after_sign_up(person.market, person.email)

    wait_until(lambda: len(sent()) >= count, f"{person.name} has {count} mails")
    found = sent()
    assert len(found) == count, found
    return found


def test_a_purchase_from_four_sellers_is_one_message_each_through_a_kill(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    buyer, sellers = market.person(), [market.seller() for _ in range(4)]
    buyer.api.patch("/v1/me", {"locale": "de-DE"}).expect(200)
    cart = buyer.cart()
    for seller in sellers:
        buyer.add_to_cart(cart, seller.sell())
    buyer.pay(buyer.check_out_cart(cart))
    node.kill()
    node.restart()
    for seller in sellers:
        assert mails(seller, 1)[0]["subject"] == "Sold: Blue bicycle"
        assert inbox(seller, 1)[0]["channels"] == ["inbox", "email"]
    assert inbox(buyer, 1)[0]["subject"] == "Danke für deinen Einkauf"
    assert "180,00\u00a0€" in mails(buyer, 1)[0]["text"]


def test_a_date_has_the_form_of_the_readers_region(seller, buyer):
    seller.api.patch("/v1/me", {"locale": "en-GB"}).expect(200)
    buyer.buy(seller.sell())
    assert re.search(r"\d+ [A-Z]\w+ \d{4}, \d\d:\d\d", mails(seller, 1)[0]["text"])


def test_the_inbox_is_read_up_to_a_position(seller, buyer):
    listing = seller.sell(quantity=3)
    for _ in range(3):
        buyer.buy(listing)
    assert [one["seq"] for one in inbox(seller, 3)] == [3, 2, 1]
    assert seller.api.put("/v1/notifications/read", {"up_to": 2}).expect(200) == {"unread": 1}
    assert [one["seen_at"] is None for one in inbox(seller, 3)] == [True, False, False]


def test_only_the_first_of_several_chat_messages_notifies(seller, buyer):
    room = buyer.open_room(seller.sell())
    for sender in buyer, seller, buyer, buyer:
        sender.send_message(room, "Hello")
    events = "/v1/events?types=message.created"
    wait_until(lambda: len(seller.api.get(events).json["data"]) == 4, "all events have arrived")
    for person in buyer, seller:
        assert inbox(person, 1)[0]["link"] == f"/messages/{room['id']}"


def test_one_click_unsubscribes_from_one_topic(market, seller, buyer):
    listing = seller.sell(quantity=2)
    buyer.buy(listing)
    headers = mails(seller, 1)[0]["headers"]
    path, visitor = urlsplit(headers["List-Unsubscribe"].strip("<>")).path, market.visitor()
    defaults = seller.api.get(PREFERENCES).expect(200)["channels"]
    assert visitor.get(path).status == 200
    visitor.post(path[:-9] + "AAAAAAAA" + path[-1]).expect_problem(404, "not_found")
    assert seller.api.get(PREFERENCES).json["channels"] == defaults

    form = {"Content-Type": "application/x-www-form-urlencoded"}
    assert visitor.post(path, headers["List-Unsubscribe-Post"].encode(), headers=form).status == 200
    assert seller.api.get(PREFERENCES).json["channels"] == defaults | {"orders": ["inbox", "push"]}
    buyer.buy(listing)
    assert inbox(seller, 2)[0]["channels"] == ["inbox"]


def test_a_digest_that_was_due_during_downtime_is_sent(start_node):
    with ShiftedClock() as clock:
        node = start_node(environment=clock.environment)
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person()
        mailbox = Mailbox(market, seller.email)
        confirm(seller, "change_phone", phone="+4915112345678")
        mailbox.take("user.sign_in_changed")
        seller.api.put(PREFERENCES, {
            "digest_at": seller.me()["created_at"][11:16], "phone": "+4915112345678",
            "channels": {"orders": ["email", "sms"]}}).expect(200)
        for title in "Tent", "Lamp":
            buyer.buy(seller.sell(title=title))
        wait_for_items(market.operator(), "/sandbox/outbox/sms", 3)
        mails(seller, 1)
        node.kill()
        clock.advance(24 * 3600)
        node.restart()
        text = mailbox.take("digest")["text"]
        assert "Sold: Tent" in text and "Sold: Lamp" in text


def test_an_operator_adds_a_language_with_a_file(start_node, tmp_path):
    file = tmp_path / "fi.json"
    file.write_text(json.dumps({"templates": {"order.placed": ["Myyty: {titel}"]}}))
    status, _, error = run_program("serve", "--data-dir", tmp_path / "data",
                                   f"--messaging.texts={tmp_path}")
    assert status != 0 and "fi.json: order.placed has no value for {titel}" in error

    file.write_text(file.read_text().replace("titel", "title"))
    node = start_node({"messaging.texts": tmp_path})
    market = Market(node.http, node.admin)
    seller = market.seller()
    seller.api.patch("/v1/me", {"locale": "fi"}).expect(200)
    market.person().buy(seller.sell())
    assert mails(seller, 1)[0]["subject"] == "Myyty: Blue bicycle"


def test_messages_follow_the_settings_and_the_time_zone_of_the_account(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    french = {"code": "fr", "name": "Français",
              "texts": {"mail.order.placed.subject": "{market} a vendu {title}"}}
    fees = [{"payer": "seller", "percent_bp": 1000}, {"payer": "buyer", "percent_bp": 2000}]
    change_market(node, name="Vélo & Cie", languages=[french], time_zone="Europe/Paris", fees=fees)
    seller.api.patch("/v1/me", {"time_zone": "Asia/Tokio"}).expect(422)
    seller.api.patch("/v1/me", {"time_zone": "Asia/Tokyo"}).expect(200)
    checkout = buyer.buy(seller.sell())

    [mail] = mails(seller, 1)
    assert (mail["sender_name"], mail["subject"]) == ("Vélo & Cie",
                                                      "Vélo & Cie a vendu Blue bicycle")
    assert "a payé 54,00\u00a0€. Vous recevez 40,50\u00a0€." in mail["text"]
    assert "Vélo &amp; Cie" in mail["html"] and "Resale Hub" not in json.dumps(mail)
    [shown] = inbox(seller, 1)
    deadline = datetime.fromisoformat(shown["data"]["deadline_at"]) + timedelta(hours=9)
    assert shown["text"].endswith(f", {deadline:%H:%M}.") and shown["text"] in mail["text"]
    assert checkout["totals"]["total"] == inbox(buyer, 1)[0]["data"]["amount"]


def test_each_side_of_an_offer_reads_its_own_sum(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    change_market(node, fees=[{"payer": "seller", "percent_bp": 1000},
                              {"payer": "buyer", "percent_bp": 2000}])
    seller, buyer = market.seller(), market.person()
    listing = seller.sell(allow_offers=True)
    offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                    {"amount": euros(4000)}).expect(201)
    [made] = mails(seller, 1)
    assert made["subject"].startswith("€40.00 offered") and "you get €36.00." in made["text"]
    seller.accept(offer)
    [accepted] = mails(buyer, 1)
    assert "agreed on €48.00." in accepted["text"] and "you get" not in accepted["text"]


def test_a_sign_up_keeps_only_a_known_time_zone(market):
    for zone, kept in ("Europe/Paris", "Europe/Paris"), ("Mars/Olympus", None):
        body = {"email": f"{uuid4().hex}@example.org", "password": PASSWORD, "display_name": "Zoe",
                "time_zone": zone}
        session = market.visitor().post_with_key("/v1/auth/signup", body).expect(201)
        assert session["user"]["time_zone"] == kept
