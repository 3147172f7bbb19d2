"""A running node follows the services that the owner changes."""

import contextlib
import pathlib
import re
from collections.abc import Callable
from typing import Any

from accounts.test_openid_connect import LOGIN, visit
from harness import s3
from harness.backups import Backups
from harness.client import Client
from harness.fake_stripe import LIVE_ON_LOOPBACK, FakeStripe
from harness.identity_provider import running_provider
from harness.mail_server import MailServer
from harness.market import owner
from harness.node import Node, run_program
from harness.receiver import Receiver, respond_with
from harness.story import Market
from harness.waiting import wait_until

from market import test_connected_services as services

StartNode = Callable[..., Node]
LOOPBACK = {"providers.allow_private_addresses": True}
OFTEN = {"backup.interval_ms": 500, "backup.retry_ms": 0, "cluster.partitions": 2}


def skip_wait(node: Node, service: str) -> None:
    services.wait_until_applied(node.log_text)  # the first line may not be written yet
    before = node.log_text().count("connections_applied")
    assert run_program("ctl", "--admin", node.admin, "apply-connection", service)[0] == 0
    services.wait_until_applied(node.log_text, before + 1)


def overview(api: Client) -> dict[str, Any]:
    return dict(api.get("/v1/admin/market/backups").expect(200))


def test_a_mail_in_flight_ends_at_its_old_server(start_node: StartNode,
                                                 tmp_path: pathlib.Path) -> None:
    (tmp_path / "new").mkdir()
    with MailServer(tmp_path) as old, MailServer(tmp_path / "new") as new:
        new.SMTP_kwargs["tls_context"] = old.SMTP_kwargs["tls_context"]
        node = start_node(services.options_for(old))
        api, market = owner(node).api, Market(node.http, node.admin)
        first, second = market.person(), market.person()
        services.connect(api, "mail", services.mail_form(old))
        services.wait_until_applied(node.log_text)
        services.connect(api, "mail", services.mail_form(new, "shop@second.test"))
        services.take_mail(old, b"48 hours")
        wait_until(lambda: not old.open, "the announcement is sent")

        old.is_stalled = True
        first.api.post("/v1/auth/otp", {"purpose": "verify_email"}).expect(202)
        assert b"shop@first.test" in services.take_mail(old, first.email.encode())
        skip_wait(node, "mail")
        second.api.post("/v1/auth/otp", {"purpose": "verify_email"}).expect(202)
        old.is_stalled = False
        assert b"shop@second.test" in services.take_mail(new, second.email.encode())
        assert first.email not in new.recipients
        assert "message_not_sent" not in node.log_text()


def test_pages_and_routes_follow_the_payment_provider(start_node: StartNode) -> None:
    with FakeStripe() as stripe:
        node = start_node(LOOPBACK | LIVE_ON_LOOPBACK | {
            "stripe.url": stripe.url, "http.threads": 1,
            "messaging.site_url": "https://shop.example"})
        api, form = owner(node).api, services.stripe_form(stripe)
        services.connect(api, "stripe", form | {"payment_methods": ["card"]})
        end = "/v1/admin/market/trial/end"
        wait_until(lambda: api.post(end, {"target": "live"}).status < 300, "the trial ends")
        wait_until(lambda: node.log_text().count("resalehub serves") == 2
                   and node.responds("/readyz"), "the market is live", 30, show=node.log_tail)

        def methods() -> list[bytes]:
            page = api.exchange("GET", "/", None, {})
            return re.findall(rb'"stripe-methods" content="(.*?)"', page.body)

        assert methods() == [b"card"]
        services.connect(api, "stripe",
                         form | {"payment_methods": ["card", "ideal"], "countries": ["DE"]})
        wait_until(lambda: methods() == [b"card,ideal"], "the page has the new form")
        assert api.get("/v1/me/seller/payout-terms").expect(200)["countries"] == ["DE"]


def test_a_sign_in_does_not_outlast_its_provider(start_node: StartNode) -> None:
    node = start_node(LOOPBACK)
    api, market = owner(node).api, Market(node.http, node.admin)
    with running_provider(node) as old, running_provider(node) as new:
        form = {"name": "ID", "issuer": old, "client_id": "shop", "client_secret": "open: sesame+"}
        wrong = form | {"client_secret": "wrong"}
        assert "id or secret" in services.failure_of(api, "sign_in", wrong)
        services.connect(api, "sign_in", form)
        services.wait_until_applied(node.log_text)
        market.visitor().post(LOGIN, visit(market, "ida@example.org")).expect(201)

        begun = visit(market, "ida@example.org")
        services.connect(api, "sign_in", form | {"issuer": new})
        skip_wait(node, "sign_in")
        market.visitor().post(LOGIN, begun).expect_problem(403, "forbidden")
        market.visitor().post(LOGIN, visit(market, "eva@example.org")).expect(201)


def test_a_check_repeats_no_text_of_the_server(start_node: StartNode,
                                               tmp_path: pathlib.Path) -> None:
    with MailServer(tmp_path) as mail, Receiver() as server:
        api = owner(start_node(services.options_for(mail))).api
        mail.refusals = ["554 Foreign words"]
        server.behaviour = respond_with(403, body=b"<Code>Foreign words</Code>")
        for service, form, status in (
            ("mail", services.mail_form(mail), "554"),
            ("backups", {"url": server.url(), "key_id": "id", "secret_key": "key-1"}, "403"),
            ("sign_in", {"issuer": server.url(), "name": "ID", "client_id": "shop"}, "403"),
        ):
            failure = services.failure_of(api, service, form)
            assert status in failure and "Foreign" not in failure


def test_the_old_bucket_gets_backups_until_the_new_one_is_rehearsed(start_node: StartNode) -> None:
    with contextlib.ExitStack() as stack:
        pictures, old, new = (stack.enter_context(contextlib.closing(s3.Bucket(f"moving-{name}")))
                              for name in ("pictures", "old", "new"))
        node = start_node(LOOPBACK | OFTEN | pictures.options)
        api = owner(node).api
        services.connect(api, "backups", services.bucket_form(old))
        wait_until(lambda: overview(api)["count"] > 0, "the first backup", pause=0.2)
        services.connect(api, "backups", services.bucket_form(new))
        new.is_down = True
        skip_wait(node, "backups")
        assert "ServiceUnavailable" in overview(api)["failure"]["detail"]
        wait_until(lambda: "backup_failed" in node.log_text(), "the schedule has moved")
        kept = set(old.sizes())
        wait_until(lambda: set(old.sizes()) > kept, "the old bucket grows", pause=0.2)

        def wait_for_two_backups() -> None:
            count = overview(api)["count"] + 2
            market = Market(node.http)  # an idle market writes no backup
            wait_until(lambda: market.person() and overview(api)["count"] >= count, "backups go on",
                       pause=0.2)

        new.is_down = False
        rehearsal = wait_until(lambda: overview(api).get("rehearsal"), "a rehearsal", 60, 0.5)
        assert rehearsal["outcome"] == "passed"
        wait_for_two_backups()
        last = set(old.sizes())
        wait_for_two_backups()
        assert set(old.sizes()) == last > kept
        assert not overview(api).get("failure")
        assert pictures.sizes() == {}
        policy = api.exchange("GET", "/", None, {}).field("content-security-policy")
        assert f":{pictures.server.port}" in policy and f":{new.server.port}" not in policy
        node.stop()


def test_a_backup_follows_a_restart_at_once(start_node: StartNode) -> None:
    with contextlib.closing(s3.Bucket("interrupted")) as bucket:
        node = start_node(LOOPBACK | OFTEN | {"backup.interval_ms": 86_400_000})
        api = owner(node).api
        services.connect(api, "backups", services.bucket_form(bucket))
        wait_until(lambda: overview(api)["count"] == 1, "the first backup", pause=0.2)
        node.stop()
        node.start()
        api = Client(node.http, api.token)
        wait_until(lambda: overview(api)["count"] == 2, "a backup after the start", 30, 0.2)
        node.stop()


def test_the_owner_sees_that_the_location_is_another_markets(start_node: StartNode,
                                                             tmp_path: pathlib.Path) -> None:
    backups = Backups(tmp_path)
    backups.create(start_node(backups.options | {"backup.interval_ms": 0}))
    api = owner(start_node(backups.options | OFTEN | {"backup.rehearsal_interval_ms": 0})).api
    failure = wait_until(lambda: overview(api).get("failure"), "a backup fails", pause=0.2)
    assert "belongs to the market" in failure["detail"]
    check = api.post(f"{services.PATH}/backups/check").expect(200)
    assert not check["passed"] and "belongs to the market" in str(check)
