"""How the secret of a link reaches the API, and when it expires."""

import pytest
from harness.market import change_market
from harness.visitors import link_in, mail_of_type, notice_about

OPTIONS = {"cluster.partitions": 1, "moderation.visitor_requests_per_h": 100}
HAS_SHIFTED_CLOCK = True
DAY = 86_400


@pytest.fixture(autouse=True)
def notices_on(node):
    change_market(node, duties={"notices": {"on": True}})


def mailed_link(market, email, mail_type):
    """Returns the path in the API, and the secret."""
    path, secret = link_in(mail_of_type(market, email, mail_type)).split("#")
    return f"/v1/visitor{path}", secret


def open_ticket(market, email):
    body = {"email": email, "subject": "Locked out", "text": "My phone is gone."}
    market.post_form("/v1/visitor/tickets", body).expect(204)
    return mailed_link(market, email, "visitor_ticket.received")


def read(market, path, secret):
    return market.visitor().get(path, headers={"Link-Secret": secret})


def test_the_secret_is_refused_in_the_query(market):
    path, secret = open_ticket(market, "vera@example.org")
    assert read(market, path, secret).expect(200)["subject"] == "Locked out"
    market.visitor().get(f"{path}?secret={secret}").expect_problem(400, "unknown_parameter")


def test_a_link_expires_but_not_before_the_time_for_an_appeal(node, market, clock):
    eve, moderator, listing = market.person(), market.staff("moderator"), market.seller().sell()
    ticket, secret = open_ticket(market, "xenia@example.org")
    sent = market.post_form("/v1/notices", notice_about(listing, "y@example.org"))
    notice = f"/v1/notices/{sent.expect(201)['notice']['id']}", sent.json["secret"]
    reasons = {"reason": "fraud", "facts": "No parcels.", "reference": "Section 7"}
    moderator.api.post(f"/v1/admin/users/{eve.id}/ban", reasons).expect(200)
    ban = mailed_link(market, eve.email, "restriction.issued")

    def statuses():
        return [read(market, *link).status for link in ((ticket, secret), notice, ban)]

    clock.advance(29 * DAY)
    assert statuses() == [200, 200, 200]
    clock.advance(2 * DAY)
    assert statuses() == [410, 410, 200]
    expiry, mac = secret.split(".")
    for forged in (f"{int(expiry) + 9000 * DAY}.{mac}", mac, f".{mac}", notice[1]):
        read(market, ticket, forged).expect_problem(404, "not_found")

    change_market(node, safeguards={"on": False})
    assert statuses() == [410, 410, 200]
    clock.advance(152 * DAY)
    read(market, *ban).expect(200)
    clock.advance(32 * DAY)
    appeal = market.visitor().post(
        f"{ban[0]}/appeal", {"text": "They were sent."}, headers={"Link-Secret": ban[1]}
    )
    appeal.expect_problem(410, "gone")
