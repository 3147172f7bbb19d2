"""The checklist follows what has really worked, and administrators learn of what fails."""

import email
import email.policy

from harness.backups import Backups
from harness.codes import Mailbox, add_app
from harness.fake_sendcloud import FakeSendcloud
from harness.fake_stripe import FakeStripe
from harness.mail_server import MailServer
from harness.market import change_market, owner
from harness.node import free_port
from harness.operating import metric, start_three
from harness.parcels import SENDER, Parcel
from harness.payouts import earn, onboard, pay_out, wait_for
from harness.safeguards import lift
from harness.story import Market
from harness.waiting import wait_until

QUICK = {"cluster.partitions": 2, "trouble.interval_ms": 100}
TRIAL_MAILS = "/v1/admin/market/trial-mails"


def step(admin, name, **headers):
    shown = admin.api.get("/v1/admin/market/checklist", headers=headers).expect(200)
    return next(one for one in shown["data"] + shown["security"] if one["item"] == name)


def banners(person):
    shown = person.api.get("/v1/admin/market/troubles").expect(200)["data"]
    return {one["probe"]: one["detail"] for one in shown}


def wait_for_banners(person, *probes):
    wait_for(lambda: set(banners(person)), set(probes))
    return banners(person)


def announcements(person):
    notices = person.api.get_all("/v1/notifications")
    return [one["subject"] for one in reversed(notices) if one["type"].startswith("staff.trouble")]


def request_code(person, purpose="verify_email"):
    return person.api.post("/v1/auth/otp", {"purpose": purpose}).expect(202)


def test_mail_is_done_while_the_server_accepts_it(start_node, tmp_path):
    with MailServer(tmp_path) as server:
        node = start_node(QUICK | server.options | {"mail.from": "shop@example.org"})
        admin = owner(node)
        assert not request_code(admin)["is_in_sandbox"]
        wait_for(lambda: step(admin, "mail")["status"], "done")

        server.refusals = ["554 5.7.1 Relay access denied"] * 1000
        request_code(admin)
        assert "Relay access denied" in wait_for_banners(admin, "mail_delivery")["mail_delivery"]
        server.refusals = []
        subjects = []
        while "The trouble is over: sending email" not in subjects:
            mail = email.message_from_bytes(server.take(), policy=email.policy.SMTP)
            subjects.append(mail["Subject"])
        assert step(admin, "mail")["status"] == "done"

    wait_until(lambda: "refused" in banners(admin).get("mail_server", ""), "the cause is shown")
    assert "refused" in step(admin, "mail")["failure"]["detail"]
    assert banners(admin.market.staff("moderator"))["mail_server"] == ""


def test_a_mail_server_that_has_accepted_nothing_is_not_done(start_node):
    dead = {
        "mail.url": f"smtp://127.0.0.1:{free_port()}",
        "mail.from": "shop@example.org",
        "messaging.site_url": "https://shop.example",
    }
    admin = owner(start_node(QUICK | dead | {"trouble.interval_ms": 86_400_000}))
    assert step(admin, "mail")["missing"] == ["no_mail_yet"]
    admin.api.post("/v1/admin/market/connections/mail/check")
    assert "refused" in step(admin, "mail")["failure"]["detail"]


def test_payments_need_a_purchase_and_open_again_when_the_key_is_revoked(start_node):
    with FakeStripe(has_delays=False) as stripe:
        with FakeSendcloud() as sendcloud:
            stripe.subscribe_as_documented()
            node = start_node(QUICK | stripe.node_options() | sendcloud.node_options())
            admin, market = owner(node), Market(node.http, node.admin)
            assert step(admin, "payments")["missing"] == ["no_payment_yet"]
            market.person().buy(market.seller().sell())
            wait_for(lambda: step(admin, "payments")["status"], "done")
            wait_for(lambda: step(admin, "labels")["status"], "done")
            admin.api.get(TRIAL_MAILS).expect_problem(410, "gone")

        revoked, stripe.key = stripe.key, "sk_live_next"
        cause = wait_for_banners(admin, "payment_provider", "carrier")["payment_provider"]
        assert "key" in cause
        assert revoked not in cause
        assert step(admin, "payments")["failure"]["detail"] == cause
        assert step(admin, "labels")["missing"] == ["failing"]
        stripe.key = revoked
        wait_for_banners(admin, "carrier")


def test_an_unusable_backup_location_is_named_until_a_backup_is_there(start_node, tmp_path):
    blocker = tmp_path / "disk"
    blocker.touch()
    backups = Backups(blocker / "backups")
    schedule = {"backup.interval_ms": 1000, "backup.rehearsal_interval_ms": 0}
    admin = owner(start_node(QUICK | backups.options | schedule))
    assert str(blocker) in wait_for_banners(admin, "backup")["backup"]
    assert step(admin, "backups")["missing"] == ["failing"]
    blocker.unlink()
    wait_for(lambda: step(admin, "backups")["unproved"], ["not_restored_yet"])
    wait_for_banners(admin)


def test_a_stuck_payout_differing_books_and_a_refused_label_are_shown(start_node):
    node = start_node(QUICK | {"payments.comparison_grace_ms": 0})
    admin, market = owner(node), Market(node.http, node.admin)
    seller, buyer, operator = market.seller(), market.person(), market.operator()
    onboard(seller, "refuses")
    earn(seller, buyer)
    payout = pay_out(seller, "failed")
    wait_for_banners(admin, "payouts")
    operator.post(f"/admin/payouts/{payout['id']}/mark-paid", {}).expect(200)
    wait_until(lambda: operator.post("/admin/books/compare", {}).json["differences"], "they differ")
    wait_for_banners(admin, "books")

    parcel = Parcel(seller, buyer)
    parcel.request_label(SENDER | {"postal_code": "00000"})
    parcel.wait_for("failed")
    operator.put(f"/sandbox/shipments/{parcel.id}/behaviour", {"behaviour": "refuses"}).expect(200)
    wait_for(lambda: parcel.order()["labels"]["outbound"]["status"], "failed")
    parcel.request_label()
    assert wait_for_banners(admin, "books", "labels")["labels"] == parcel.order()["id"]


def test_a_disk_that_refuses_customers_is_still_announced(start_node):
    node = start_node(QUICK)
    admin = owner(node)
    mails = Mailbox(admin.market, admin.email)
    node.stop()
    node.options["storage.free_min_bytes"] = 2**48
    node.launch()
    wait_until(lambda: node.responds("/admin/market"), "the node answers, though it is not ready")
    wait_for(lambda: admin.api.get("/v1/market").status, 200)
    assert wait_for_banners(admin, "disk") == {"disk": "n1"}
    assert mails.take("staff.trouble_began")["subject"] == "Trouble in your market: disk space"


def test_a_missing_node_is_announced_once(start_node):
    # Quick probes would take a node that is still joining for a missing one.
    first, second, third = start_three(start_node, {})
    admin = owner(second)
    for node in first, second, third:
        node.stop()
        node.options["trouble.interval_ms"] = 300
    third.launch()
    second.restart()
    wait_for(lambda: banners(admin), {"nodes": "n1"})
    first.restart()
    wait_for(
        lambda: announcements(admin),
        ["Trouble in your market: a missing server", "The trouble is over: a missing server"],
    )
    assert banners(admin) == {}


def test_the_probes_of_a_healthy_market_write_nothing_and_send_no_mail(start_node, tmp_path):
    with MailServer(tmp_path) as server:
        node = start_node(QUICK | server.options)

        def writes_nothing_around_a_probe():
            entries, probes = metric(node, "resalehub_batches_total"), len(server.connections)
            wait_until(lambda: len(server.connections) > probes, "the server is probed", 20)
            return metric(node, "resalehub_batches_total") == entries

        wait_until(writes_nothing_around_a_probe, "the log stays as it is", 30)
        assert server.recipients == []


def test_https_and_the_second_factor_count_when_they_are_used(start_node):
    site = {"messaging.site_url": "https://shop.example", "http.trusted_proxies": "127.0.0.1"}
    node = start_node(QUICK | site)
    lift(node, "staff_second_factor")
    market = Market(node.http, node.admin)
    admin = market.give_role(market.person(), "administrator")
    proxied = {"X-Forwarded-Proto": "https", "X-Forwarded-For": "192.0.2.1"}
    assert step(admin, "https", Host="shop.example")["missing"] == ["https_not_seen"]
    assert step(admin, "https", **proxied)["missing"] == ["https_not_seen"]
    assert step(admin, "https", Host="shop.example", **proxied)["status"] == "done"
    assert step(admin, "second_factor")["status"] == "open"
    add_app(admin)
    assert step(admin, "second_factor")["status"] == "done"


def test_a_trial_shows_its_mails_but_no_code_that_opens_an_account(node, market):
    admin, seller = owner(node), market.seller()
    mails, sales = Mailbox(market, admin.email), Mailbox(market, seller.email)
    assert request_code(admin)["is_in_sandbox"]
    verification = mails.take("code.")
    request_code(admin, "reauthenticate")
    proof = mails.take("code.")
    market.person().buy(seller.sell())
    sale = sales.take("order.")

    shown = {one["id"]: one for one in admin.api.get_all(TRIAL_MAILS)}
    assert shown[verification["id"]]["subject"] == verification["subject"]
    assert (shown[proof["id"]]["subject"], shown[proof["id"]]["text"]) == (None, None)
    assert shown[sale["id"]]["subject"] == sale["subject"]
    assert "unsubscribe" not in shown[sale["id"]]["text"]


def test_invoices_are_set_up_with_a_proper_number_or_declined(node, market):
    admin, operator = owner(node), market.operator()
    others = {name: {"on": True}
              for name in ("seller_kinds", "notices", "seller_report", "vat_records")}
    invoices = {"on": True, "issuer_name": "A", "issuer_address": "B", "vat_number": "DE123"}
    for choice, missing in (
        ({}, ["invoices"]),
        ({"declined": True}, []),
    ):
        change_market(node, duties=others | {"invoices": choice})
        assert step(admin, "duties")["missing"] == missing

    settings = operator.get("/admin/market").expect(200)
    settings["duties"]["invoices"] = invoices
    [error] = operator.put("/admin/market", settings).expect(422)["errors"]
    assert error["pointer"] == "/duties/invoices/vat_number"
