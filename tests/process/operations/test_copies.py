"""A restored market touches nothing until it is confirmed, and then replaces the original."""

import contextlib
import os
import pty
import subprocess

import pytest

from harness import books, pictures
from harness.backups import Backups, signed_in
from harness.client import Client
from harness.fake_stripe import FakeStripe
from harness.invoices import INVOICES
from harness.mail_server import MailServer
from harness.market import change_market
from harness.node import binary, clean_environment, free_port
from harness.operating import ctl, links_address, metric, wait_for_log
from harness.receiver import Receiver
from harness.seaweed import Seaweed
from harness.shims import ShiftedClock
from harness.story import Market
from harness.waiting import wait_until

DAY = 86_400
SMALL = {"cluster.partitions": 2}
SCHEDULE = {"backup.interval_ms": 1000, "backup.rehearsal_interval_ms": 0}
LAST_BACKUP = "resalehub_backup_last_success_timestamp_seconds"


def photo(seed):
    return pictures.encode(pictures.photograph(seed))


def is_shown_as_copy(node, path="/"):
    page = Client(node.http).exchange("GET", path, None, {"Accept": "text/html"})
    return b"This is a copy" in page.body


def test_a_copy_changes_nothing_outside_in_30_days(start_node, tmp_path):
    with contextlib.ExitStack() as stack:
        s3, hooks, collector, mail, clock = map(stack.enter_context, (
            Seaweed(tmp_path), Receiver(), Receiver(), MailServer(tmp_path), ShiftedClock()))
        backups = Backups("s3:shop")
        backups.options |= s3.options
        options = SMALL | backups.options | mail.options | {
            "pictures.store": "s3_direct", "providers.allow_private_addresses": True,
            "clock.jump_hold_ms": 0, "backup.interval_ms": 0}
        original = start_node(options)
        market = Market(original.http, original.admin)
        seller, buyer = market.seller(), market.person()
        seller.api.post_with_key("/v1/webhook-endpoints",
                                 {"url": hooks.url(), "types": ["order.*"]}).expect(201)
        checkout = buyer.buy(seller.sell())
        order = f"/v1/orders/{checkout['order_ids'][0]}"
        leaving = market.seller()
        shown = {one: pictures.upload(one, photo(1)) for one in (seller, leaving)}
        backups.create(original)
        for person, picture in shown.items():
            person.sell(images=[picture["id"]])
        seller.ship(checkout)
        wait_until(lambda: hooks.received and hooks.received[-1].event["type"] == "order.shipped",
                   "the original has sent its webhooks")
        s3.requests.clear()
        hooks.received.clear()

        # The original has neither of these two, so that every such request would be the copy's.
        more = SCHEDULE | {"otlp.url": collector.url(), "otlp.metrics_ms": 1000}
        copy = stack.enter_context(backups.restore(options=options | more, clock=clock))
        seller.market = looked_at = Market(copy.http, copy.admin)
        newcomer = looked_at.seller()
        Client(copy.http).post("/v1/auth/password/forgot", {"email": newcomer.email}).expect(202)
        started = pictures.start_upload(newcomer, photo(2))
        assert pictures.send_file(copy.http, started, photo(2)).status >= 400
        Client(copy.admin).post("/admin/erasures", {"user_id": leaving.id}).expect(202)
        media = f"/v1/media/{shown[leaving]['id']}"
        wait_until(lambda: Client(copy.http).get(media).status == 404, "the copy has erased it")
        assert pictures.download(Client(copy.http), shown[seller])
        for _ in range(30):
            clock.advance(DAY)
            books.verify(copy.admin)
        assert "is a copy" in backups.run("create", "--admin", copy.admin, status=1)

        seller.api = seller.log_in()[1]
        assert seller.api.get(order).expect(200)["status"] == "paid"
        assert [one for one in s3.requests if one[0] != "GET"] == []
        assert hooks.received == collector.received == [] and newcomer.email not in mail.recipients
        assert all(pictures.download(Client(original.http), one) for one in shown.values())
        assert all(is_shown_as_copy(copy, path) for path in ("/", "/orders", "/no-such-page"))
        assert not is_shown_as_copy(original)

        original.kill()
        ctl(copy, "restore", "--confirm")
        wait_for_log(copy, "outage_recorded")
        seller.ship(checkout)  # the 30 days do not count against the seller
        wait_until(lambda: "order.shipped" in [one.event["type"] for one in hooks.received],
                   "webhooks are sent", 45)
        assert not is_shown_as_copy(copy)


def test_a_copy_calls_no_provider_and_no_hook(start_node, tmp_path):
    backups = Backups(tmp_path)
    with FakeStripe() as stripe, Receiver() as hook:
        options = SMALL | backups.options | stripe.node_options() | {"backup.interval_ms": 0}
        original = start_node(options)
        market = Market(original.http)
        buyer, listing = market.person(), market.seller().sell()
        backups.create(original)
        original.stop()
        calls = len(stripe.requests)

        more = {"signup.hook_url": hook.url(), "signup.hook_secret": f"whsec_{'A' * 43}=",
                "limits.request_deadline_ms": 2000}
        copy = backups.restore(options=options | more).start()
        buyer.api = signed_in(copy, buyer)
        buyer.try_to_pay(buyer.check_out(listing))
        with pytest.raises(AssertionError, match="signup -> 50"):
            Market(copy.http).person()
        assert len(stripe.requests) == calls and hook.received == []

        ctl(copy, "restore", "--confirm")
        wait_until(lambda: stripe.find("payment_intent"), "it pays", 40)
        copy.discard()


def confirm_at_terminal(node, answer):
    """Returns the exit status and the standard error."""
    keyboard, terminal = pty.openpty()
    try:
        os.write(keyboard, f"{answer}\n".encode())
        ended = subprocess.run([binary(), "ctl", "restore", "--confirm", "--admin", node.admin],
                               stdin=terminal, capture_output=True, text=True, timeout=120,
                               env=clean_environment())
    finally:
        os.close(keyboard)
        os.close(terminal)
    return ended.returncode, ended.stderr


def test_a_terminal_asks_before_it_replaces_a_running_original(start_node, tmp_path):
    backups = Backups(tmp_path)
    options = SMALL | backups.options | {"backup.interval_ms": 0}
    original = start_node(options)
    backups.create(original)
    with backups.restore(options=options) as copy:
        assert "seems to be running" not in ctl(copy, "restore")
        backups.create(original)
        status, question = confirm_at_terminal(copy, "")
        assert status == 1 and Client(copy.admin).get("/admin/restore").json["is_copy"]
        assert "seems to be running" in question and "[y/N]" in question
        assert confirm_at_terminal(copy, "y")[0] == 0
        assert not Client(copy.admin).get("/admin/restore").json["is_copy"]


def test_a_restore_names_the_months_whose_invoice_numbers_it_reuses(start_node, tmp_path):
    backups = Backups(tmp_path)
    options = SMALL | backups.options | {"backup.interval_ms": 0}
    with ShiftedClock("2026-01-30T10:00Z") as clock:
        original = start_node(options, clock=clock)
        change_market(original, duties={"invoices": INVOICES})
        books.verify(original.admin)
        backups.create(original)
        original.kill()
        backups.environment = clock.environment
        for moment, notices in ("2026-01-31T10:00Z", 0), ("2026-02-02T10:00Z", 1):
            clock.set(moment)
            with backups.restore(options=options, clock=clock) as copy:
                for printed in ctl(copy, "restore"), ctl(copy, "restore", "--confirm"):
                    assert printed.count("reuses their numbers") == notices, printed
                    assert printed.count("invoices for 2026-01") == notices


def test_confirming_takes_over_the_location_and_stops_the_original(start_node, tmp_path):
    backups = Backups(tmp_path)
    options = SMALL | SCHEDULE | backups.options
    original = start_node(options | {"links.port": free_port()})
    wait_until(backups.moments, "a backup is taken", 30, 0.2)
    with backups.restore(options=options | {"join": links_address(original)}) as copy:
        later = len(backups.moments()) + 3
        trading = Market(original.http)  # an idle market writes no backup
        wait_until(lambda: trading.person() and len(backups.moments()) >= later,
                   "the original writes more", 30, 0.2)
        assert metric(copy, LAST_BACKUP) == 0 and original.stop() == 0

        ctl(copy, "restore", "--confirm")
        wait_until(lambda: metric(copy, LAST_BACKUP), "the copy writes", 15, show=copy.log_tail)
        rows = [line.split()[3:] for line in backups.run("list", "--long").splitlines()[1:]]
        assert rows[0][:2] == ["full", "scheduled"] and rows[1][0] == "changes"
        assert rows[0][2] != rows[-1][2]

    for _ in "meets its successor", "remembers that":
        assert original.launch().wait() == 2, original.log_tail()
        assert "A newer cluster of this market writes its backups" in original.log_tail(1)
