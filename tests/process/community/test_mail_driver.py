"""The driver for e-mail against a strict server, and addresses that bounce."""

import email
import email.policy
import re
import time

import pytest
import yaml

from harness.mail_server import WAIT_S, MailServer
from harness.node import free_port
from harness.notified import TITLE, attempt_series, attempts, logged_failures, sell_one, seller_of
from harness.shims import ShiftedClock
from harness.story import Market
from harness.tools import DEPLOY, run_tool
from harness.waiting import wait_until

SMALL = {"cluster.partitions": 2}


@pytest.fixture
def smtp(tmp_path):
    with MailServer(tmp_path) as server:
        yield server


def request_code(node, address="ann@example.org"):
    body = {"purpose": "sign_up", "email": address}
    Market(node.http).visitor().post("/v1/auth/otp", body).expect(202)


def mail_status(person):
    return person.api.get("/v1/me/mail-status").expect(200)["status"]


def notifications(person, count):
    """Waits for this many notifications about sales. The mails are decided with them."""
    def sales():
        found = [one for one in person.api.get_all("/v1/notifications")
                 if one["type"] == "order.placed"]
        return len(found) == count and found

    return wait_until(sales, f"{count} notifications")


def test_a_deferred_mail_arrives_with_valid_headers_text_and_html(start_node, smtp):
    smtp.refusals = ["451 Try again later"]
    node = start_node(smtp.options)
    seller = seller_of(node, "email")
    sell_one(node, seller)
    content = smtp.take()
    assert content.isascii() and not re.search(rb"(?<!\r)\n", content)
    assert all(len(line) <= 78 for line in content.splitlines() if b"List-Unsub" not in line)
    mail = email.message_from_bytes(content, policy=email.policy.strict)
    assert [name for name, value in mail.items() if value.defects] == []
    assert (mail["To"], mail["Subject"]) == (seller.email, f"Sold: {TITLE}")
    assert mail["From"] == "Resale Hub <shop@resalehub.example>"
    assert abs(mail["Date"].datetime.timestamp() - time.time()) < 600
    assert re.fullmatch(r"<out_\w+@resalehub\.example>", mail["Message-ID"])
    assert re.fullmatch(r"<https://shop\.example/v1/unsubscribe/[\w-]+>", mail["List-Unsubscribe"])
    assert TITLE in mail.get_body(["plain"]).get_content()
    assert "Sam paid" in mail.get_body(["plain"]).get_content()  # the buyer has this name, too
    assert "&amp; &lt;Körbchen&gt;" in mail.get_body(["html"]).get_content()
    assert "sesame" not in node.log_text()


@pytest.mark.parametrize("step, copies", [("recipient", 1), ("text", 1), ("confirmation", 2)])
def test_a_kill_while_sending_loses_no_mail(start_node, smtp, step, copies):
    """SMTP cannot tell whether an unconfirmed message was accepted. Its copy is identical."""
    smtp.hangs_at = step
    node = start_node(smtp.options)
    seller = seller_of(node, "email")
    sell_one(node, seller)
    assert smtp.hangs.wait(WAIT_S)
    node.kill()
    node.restart()
    assert len({smtp.take() for _ in range(copies)}) == 1
    sell_one(node, seller, "Second")
    assert b"Second" in smtp.take() and smtp.accepted.empty()


@pytest.mark.parametrize("offers_tls", [True, False])
def test_no_mail_goes_to_a_server_without_a_trusted_certificate(start_node, smtp, offers_tls):
    if not offers_tls:
        smtp.SMTP_kwargs = {"hostname": "mail.example"}
    node = start_node(smtp.options | {"mail.authority": None})
    sell_one(node, seller_of(node, "email"))
    wait_until(lambda: "message_not_sent" in node.log_text(), "the attempt fails")
    assert smtp.accepted.empty()


@pytest.mark.parametrize("demand", ["demands_domain", "offers_kerberos"])
def test_greeting_and_login_suit_a_demanding_server(start_node, smtp, demand):
    setattr(smtp, demand, True)
    request_code(start_node(SMALL | smtp.options | {"mail.from": "shop@market.example"}))
    assert b"To: ann@example.org" in smtp.take()
    assert set(smtp.greetings) == {"market.example"}


def test_no_mail_fails_on_a_connection_that_the_server_has_closed(start_node, smtp):
    smtp.idle_s = 0.02
    node = start_node(SMALL | smtp.options)
    seller = seller_of(node, "email")
    for _ in range(3):
        sell_one(node, seller)
        smtp.take()
        wait_until(lambda: not smtp.open, "the server closes the connection")
    assert logged_failures(node) == []


def test_an_idle_connection_is_left_to_other_nodes(start_node, smtp):
    smtp.idle_s = 600
    request_code(start_node(SMALL | smtp.options))
    smtp.take()
    wait_until(lambda: not smtp.open, "the node closes its connection")


def test_two_mails_are_sent_at_a_time_and_a_code_passes_those_that_wait(start_node, smtp):
    smtp.is_stalled = True
    node = start_node(SMALL | smtp.options | {"outbox.in_flight": 12})
    seller, buyer = seller_of(node, "inbox", "email"), seller_of(node, "inbox")
    listing = seller.sell(quantity=20)
    for _ in range(20):
        buyer.buy(listing)
    notifications(seller, 20)
    wait_until(lambda: smtp.accepted.qsize() == 2, "two mails wait for their confirmation")
    assert (len(smtp.open), smtp.turned_away) == (2, 0)
    request_code(node)
    smtp.is_stalled = False
    mails = [smtp.take() for _ in range(21)]
    assert len(set(mails)) == 21 and any(b"To: ann@example.org" in one for one in mails[:8])


def test_a_silent_server_does_not_hold_up_the_stop(start_node, smtp):
    smtp.hangs_at = "recipient"
    node = start_node(SMALL | smtp.options | {"messaging.timeout_ms": 600_000})
    request_code(node)
    assert smtp.hangs.wait(WAIT_S)
    assert node.stop() == 0
    node.restart()
    assert b"To: ann@example.org" in smtp.take()


def test_a_connection_too_many_fails_no_mail(start_node, smtp):
    smtp.is_stalled = True
    node = start_node(SMALL | smtp.options | {"mail.connections": 5})
    for number in range(5):
        request_code(node, f"ann{number}@example.org")
    wait_until(lambda: smtp.turned_away == 2, "the server refuses two connections")
    smtp.is_stalled = False
    assert len({smtp.take() for _ in range(5)}) == 5
    assert logged_failures(node) == []


def test_a_code_is_repeated_while_it_is_valid(start_node, smtp):
    with ShiftedClock() as clock:
        node = start_node(SMALL | smtp.options, environment=clock.environment)
        smtp.refusals = ["451 4.3.0 Try again later"] * 2
        request_code(node)
        assert b"To: ann@example.org" in smtp.take()
        smtp.refusals = ["451 4.3.0 Try again later"] * 100
        request_code(node, "bob@example.org")
        wait_until(lambda: "bob@example.org" in smtp.recipients, "the first attempt")
        clock.advance(301)
        wait_until(lambda: attempts(node, "email", "refused") == 1, "the code is given up", 40)
    assert logged_failures(node)[-1]["reason"] == "the code has expired" and smtp.accepted.empty()


def test_a_fault_of_the_operator_is_logged_and_loses_no_mail(start_node, smtp):
    node = start_node(SMALL | smtp.options)
    seller = seller_of(node, "email")
    smtp.refusals = [f"554 5.7.1 <{seller.email}>: Relay access denied"]
    sell_one(node, seller)
    assert seller.email.encode() in smtp.take()
    assert [one["reason"] for one in logged_failures(node)] == [
        "554 5.7.1 <...>: Relay access denied"]
    assert mail_status(seller) == "open"


def test_a_wrong_password_is_logged_with_the_reply_of_the_server(start_node, smtp):
    node = start_node(SMALL | smtp.options | {"mail.password": "mistyped"})
    request_code(node)
    failure = wait_until(lambda: logged_failures(node), "the attempt fails")[0]
    assert failure["outcome"] == "failed" and failure["reason"].startswith("535 5.7.8")
    assert "mistyped" not in node.log_text()


def test_a_refused_recipient_gets_only_codes_until_the_person_resumes(start_node, smtp):
    smtp.refusals = ["550 5.1.1 User unknown"]
    node = start_node(SMALL | smtp.options)
    seller = seller_of(node, "inbox", "email")
    sell_one(node, seller)
    wait_until(lambda: mail_status(seller) == "bounced", "the refusal is remembered")
    assert attempts(node, "email", "gone") == 1
    sell_one(node, seller)
    assert notifications(seller, 2)[0]["channels"] == ["inbox"]
    seller.api.post("/v1/auth/otp", {"purpose": "verify_email"}).expect(202)
    mail = email.message_from_bytes(smtp.take(), policy=email.policy.strict)
    assert re.match(r"\d{6} is your code", mail["Subject"])
    seller.api.delete("/v1/me/mail-status").expect(204)
    sell_one(node, seller, "Third")
    assert b"Third" in smtp.take() and smtp.accepted.empty()


def test_the_operator_feeds_in_bounces_and_complaints(market):
    person = market.person()

    def report(address, status):
        return market.operator().put("/admin/mail-status", {"email": address, "status": status})

    # The inbox learns the address shortly after the sign-up.
    wait_until(lambda: report(person.email.upper(), "complained").expect(200)["user_id"]
               == person.id, "the address is known")
    assert mail_status(person) == "complained"
    report(person.email, "open").expect(200)
    assert mail_status(person) == "open"
    assert report("nobody@example.org", "bounced").expect(200)["user_id"] is None
    report("no address", "bounced").expect(422)
    report(person.email, "lost").expect(422)


def test_the_alert_fires_while_the_mail_server_is_down(start_node, tmp_path):
    node = start_node(SMALL | {"mail.url": f"smtp://127.0.0.1:{free_port()}"})
    before = attempt_series(node)
    request_code(node)
    wait_until(lambda: len(logged_failures(node)) >= 4, "the attempts fail")
    assert logged_failures(node)[0]["reason"] == "Connection refused"
    test = {
        "interval": "1m",
        "input_series": [{"series": name, "values": f"{before[name]} {after}x10"}
                         for name, after in attempt_series(node).items()],
        "promql_expr_test": [{
            "expr": 'count by (alertname, channel) (ALERTS{alertstate="firing"})',
            "eval_time": "7m",
            "exp_samples": [{"labels": '{alertname="MessagesFail", channel="email"}',
                             "value": 1}]}]}
    (tmp_path / "tests.yaml").write_text(
        yaml.dump({"rule_files": [str(DEPLOY / "monitoring/alerts.yaml")], "tests": [test]}))
    run_tool("promtool", "test", "rules", tmp_path / "tests.yaml")
