"""Notices of visitors, statements of reasons, and support without a session."""

import pytest
from harness.erasure import PROMPT_DELETION, export, wait_until_erased
from harness.market import change_market
from harness.node import Node
from harness.safeguards import lift
from harness.shims import ShiftedClock
from harness.story import Market
from harness.visitors import link_in, mail_of_type, mails_after_sign_up, mails_to, notice_about
from harness.waiting import wait_until

DUTY = {"notices": {"on": True}}
CLAUSE = {"reference": "Section 7"}
HELP = {"email": "vera@example.org", "subject": "Locked out", "text": "My phone is gone."}


@pytest.fixture(scope="module")
def market():
    # With one partition, the limits and the notice always share their idempotency records.
    options = {"moderation.visitor_requests_per_h": 100, "cluster.partitions": 1}
    with Node(PROMPT_DELETION | options, clock=ShiftedClock()) as node:
        change_market(node, duties=DUTY)
        lift(node, "forms_per_hour")
        yield Market(node.http, node.admin)


def follow(market, link, action="", body=None):
    """Reads what a link of a mail leads to, or posts `body` to one of its actions."""
    path, _, secret = link.partition("#")
    prefix = "/v1" if path.startswith("/notices/") else "/v1/visitor"
    return market.visitor().call("POST" if body else "GET", f"{prefix}{path}{action}", body,
                                 headers={"Link-Secret": secret} if secret else None)


def decide(moderator, listing, decision, **more):
    taken = moderator.api.post("/v1/admin/cases", {"target_id": listing["id"]}).expect(200)
    body = {"decision": decision, "policy_ref": "fraud"} | CLAUSE | more
    moderator.api.post_with_key(f"/v1/admin/cases/{taken['id']}/decide", body).expect(200)


def send_notice(market, listing, email, **more):
    body = notice_about(listing, email, **more)
    sent = market.visitor().post_with_key("/v1/notices", body).expect(201)
    return sent["notice"], f"/notices/{sent['notice']['id']}#{sent['secret']}"


def wait_for_notices(moderator, count):
    def waiting():
        return sum(one["waiting_notices"] for one in moderator.api.get_all("/v1/admin/cases"))

    wait_until(lambda: waiting() == count, "the notices have reached their case")


def test_a_notice_needs_its_elements(market):
    listing, visitor = market.seller().sell(), market.visitor()
    for wrong in ({"good_faith": False}, {"name": None}, {"email": None}, {"email": "nobody"}):
        refused = visitor.post_with_key("/v1/notices", notice_about(listing, "a@b.example") | wrong)
        refused.expect_problem(422, "validation_failed")
        assert refused.json["errors"][0]["pointer"] == f"/{next(iter(wrong))}"
    hidden = notice_about(market.seller().draft(), "a@b.example")
    visitor.post_with_key("/v1/notices", hidden).expect_problem(404, "not_found")

    anonymous = notice_about(listing, None, name=None, is_child_abuse=True)
    first, again = (visitor.post_with_key("/v1/notices", anonymous, key="one") for _ in range(2))
    assert first.expect(201) == again.expect(201)
    notice = first.json["notice"]
    page = f"/notices/{notice['id']}"
    link = f"{page}#{first.json['secret']}"
    assert not notice["is_mailed"]
    assert follow(market, link).field("cache-control") == "no-store"
    for guess in (page, f"{page}#{'A' * 22}"):
        follow(market, guess).expect_problem(404, "not_found")
    moderator = market.staff("moderator")
    wait_for_notices(moderator, 1)
    decide(moderator, listing, "approve")
    wait_until(lambda: follow(market, link).json["outcome"] == "kept", "the notice is decided")


def test_a_removal_is_mailed_with_its_reasons_whatever_the_preferences(market):
    seller, reporter, moderator = market.seller(), market.person(), market.staff("moderator")
    silence = {"channels": {"account": [], "support": []}, "digest_at": "08:00"}
    seller.api.put("/v1/me/notification-preferences", silence).expect(200)
    listing = seller.sell(title="Green <b>bag</b>")
    reporter.api.post("/v1/reports", {"target_id": listing["id"], "reason": "fraud"}).expect(204)
    reasons = {"ground": "law", "reference": "Trade Marks Act 14", "note": "The {logo} is false."}
    decide(moderator, listing, "remove", **reasons)
    page = f"/v1/listings/{listing['id']}"
    wait_until(lambda: reporter.api.get(page).status == 404, "the listing is hidden")
    again = moderator.api.post("/v1/admin/cases", {"target_id": listing["id"]}).expect(200)
    assert again["status"] == "decided"

    mail = mail_of_type(market, seller.email, "restriction.issued")
    for element in (
        "Others can no longer see this content",
        "in all countries",
        "Green <b>bag</b>",
        "The {logo} is false.",
        "rests on the law. Reference: Trade Marks Act 14",
        "We acted on a report. A person decided",
        "You can appeal until",
        "out-of-court settlement",
    ):
        assert element in mail["text"]
    assert "<b>bag" not in mail["html"] and "unsubscribe" not in mail["html"]
    [shown] = seller.api.get_all("/v1/notifications")
    assert shown["subject"] == "We have removed your content" and "#" not in shown["link"]
    reporter.api.get(f"/v1{shown['link']}").expect_problem(404, "not_found")
    assert "We have removed" in mail_of_type(market, reporter.email, "report.decided")["subject"]

    assert any(b"The {logo} is false." in content for content in export(seller).values())
    seller.api.delete("/v1/me").expect(202)
    wait_until_erased(market, seller.id)
    left = follow(market, link_in(mail))
    assert left.status == 200 and b"logo" not in left.body and b"Green" not in left.body


def test_an_appeal_lifts_only_its_own_restriction(market):
    eve, first, second = market.person(), market.staff("moderator"), market.staff("moderator")
    account = f"/v1/admin/users/{eve.id}"
    first.api.post(f"{account}/suspend", {"reason": "spam"} | CLAUSE).expect(200)
    suspension = link_in(mail_of_type(market, eve.email, "restriction.issued"))
    ban_reasons = {"reason": "fraud", "facts": "No parcels."} | CLAUSE
    for _ in range(2):
        first.api.post(f"{account}/ban", ban_reasons).expect(200)

    def statuses():
        return [one["status"] for one in first.api.get_all(f"{account}/restrictions")]

    wait_until(lambda: statuses() == ["in_force", "ended"], "the ban replaces the suspension")
    wait_until(lambda: len(mails_after_sign_up(market, eve.email)) == 2, "each has its mail")
    objection = {"text": "They were sent."}
    follow(market, suspension, "/appeal", objection).expect(409)
    ban = link_in(mail_of_type(market, eve.email, "restriction.issued"))
    borrowed = ban.split("#")[0] + "#" + suspension.split("#")[1]
    follow(market, borrowed, "/appeal", objection).expect_problem(404, "not_found")
    appealed = follow(market, ban, "/appeal", objection).expect(200)
    assert second.api.get("/v1/admin/case-counts").json["appeals"] == 1
    path = f"/v1/admin/restrictions/{appealed['id']}/decide"
    answer = {"decision": "reverse", "note": "We found them."}
    first.api.post_with_key(path, answer).expect_problem(403, "forbidden")
    second.api.post_with_key(path, answer).expect(200)
    assert "We found them." in mail_of_type(market, eve.email, "restriction.decided")["text"]
    wait_until(lambda: first.api.get(account).json["standing"] == "good", "Eve is reinstated")
    assert statuses() == ["reversed", "ended"]


def test_a_mailbox_cannot_be_flooded_or_locked_out(market):
    listing, moderator = market.seller().sell(), market.staff("moderator")
    spellings = [f"i.da+{number}@example.org" for number in range(6)] + ["ida@example.org"]
    notices = [send_notice(market, listing, one, locale="de") for one in spellings]
    assert [notice["is_mailed"] for notice, _ in notices] == [True] * 5 + [False] * 2
    receipt = mail_of_type(market, spellings[0], "notice.received")
    assert receipt["subject"] == "Deine Meldung ist angekommen" and "green" not in receipt["text"]
    wait_for_notices(moderator, 7)
    decide(moderator, listing, "remove")
    wait_until(lambda: follow(market, notices[-1][1]).json["outcome"], "all are decided")

    request = HELP | {"email": spellings[-1]}
    market.visitor().post_with_key("/v1/visitor/tickets", request).expect(204)
    support = market.staff("support")
    [ticket] = support.api.get_all("/v1/admin/support-tickets")
    path = f"/v1/admin/support-tickets/{ticket['id']}/messages"
    support.api.post_with_key(path, {"text": "Use a passkey."}).expect(200)
    answer = mail_of_type(market, spellings[-1], "visitor_ticket.answered")
    assert mails_to(market, spellings[-1]) == [answer]
    assert b"Use a passkey." in follow(market, link_in(answer)).body


def test_visitors_are_limited_and_their_data_expires():
    clock = ShiftedClock("2026-01-05T10:00Z")
    options = ShiftedClock.TRUSTED | {"moderation.visitor_requests_per_h": 2}
    with Node(options, clock.environment) as node:
        lift(node, "forms_per_hour")
        market = Market(node.http, node.admin)
        visitor, seller, moderator = market.visitor(), market.seller(), market.staff("moderator")
        kept, waiting = seller.sell(), seller.sell()
        body = notice_about(kept, "vera@example.org")
        visitor.post_with_key("/v1/notices", body).expect_problem(403, "forbidden")
        visitor.post_with_key("/v1/visitor/tickets", HELP).expect(204)
        ticket = link_in(mail_of_type(market, HELP["email"], "visitor_ticket.received"))
        change_market(node, duties=DUTY)
        decided, undecided = (send_notice(market, one, "a@b.example")[1] for one in (kept, waiting))
        visitor.post_with_key("/v1/notices", body).expect_problem(429, "rate_limited")
        wait_for_notices(moderator, 2)
        cases = [moderator.api.post("/v1/admin/cases", {"target_id": one["id"]}).expect(200)["id"]
                 for one in (kept, waiting)]
        support = market.staff("support")
        [listed] = support.api.get_all("/v1/admin/support-tickets")
        ticket_path = f"/v1/admin/support-tickets/{listed['id']}"
        decide(moderator, kept, "approve")
        mail_of_type(market, "a@b.example", "notice.decided")

        def statuses():
            return [follow(market, one).status for one in (ticket, decided, undecided)]

        def stored():
            """Returns the number of tickets, and of each case's notices."""
            notices = (moderator.api.get_all(f"/v1/admin/cases/{one}/notices") for one in cases)
            return [int(support.api.get(ticket_path).status == 200), *map(len, notices)]

        assert statuses() == [200, 200, 200] and stored() == [1, 1, 1]
        clock.set("2026-07-06T10:00Z")
        assert statuses() == [410, 410, 410]
        for person in moderator, support:
            person.sign_in_again()
        wait_until(lambda: stored() == [0, 0, 1], "the data expires", 30, show=stored)
