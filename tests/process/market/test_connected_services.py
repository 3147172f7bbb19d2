"""Services that an administrator connects in the browser, against servers on loopback."""

import contextlib
import io
import json
import pathlib
import zipfile
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from harness import fake_sendcloud, s3
from harness.backups import Backups
from harness.client import Client
from harness.cluster import Cluster
from harness.codes import with_password
from harness.fake_stripe import LIVE_ON_LOOPBACK, FakeStripe
from harness.mail_server import USER, MailServer
from harness.market import owner
from harness.node import Node, run_program
from harness.receiver import Receiver
from harness.story import Market
from harness.waiting import wait_until

PATH = "/v1/admin/market/connections"
KEY_PATH = "/v1/admin/market/credentials-key"
AUDIT_PATH = "/v1/admin/audit-log?topic=access"
Json = dict[str, Any]
StartNode = Callable[..., Node]


@pytest.fixture
def mail(tmp_path: pathlib.Path) -> Iterator[MailServer]:
    with MailServer(tmp_path) as server:
        yield server


@pytest.fixture
def bucket(tmp_path: pathlib.Path) -> Iterator[s3.Bucket]:
    with contextlib.closing(s3.Bucket(tmp_path.name.replace("_", "-"))) as made:
        yield made


def options_for(mail: MailServer) -> Json:
    return {
        "providers.allow_private_addresses": True,
        "mail.authority": str(mail.options["mail.authority"]),
        "mail.connections": 1,
        "messaging.site_url": "https://shop.example",
        "backup.rehearsal_interval_ms": 0,
    }


def mail_form(mail: MailServer, sender: str = "shop@first.test") -> Json:
    return {
        "host": "127.0.0.1",
        "port": mail.port,
        "from": sender,
        "user": USER,
        "password": "sesame",
    }


def bucket_form(bucket: s3.Bucket) -> Json:
    return {
        "url": bucket.options["s3.url"],
        "region": s3.REGION,
        "key_id": s3.KEY_ID,
        "secret_key": s3.SECRET,
    }


def stripe_form(stripe: FakeStripe) -> Json:
    return {"publishable_key": stripe.publishable_key, "secret_key": stripe.key}


def connect(api: Client, service: str, form: Json) -> Json:
    outcome: Json = api.put(f"{PATH}/{service}", form).expect(200)
    assert outcome["check"]["passed"], outcome
    return outcome


def failure_of(api: Client, service: str, form: Json) -> str:
    check = api.put(f"{PATH}/{service}", form).expect(200)["check"]
    assert not check["passed"]
    return str(check["findings"])


def shown(api: Client, service: str) -> Json:
    return next(one for one in api.get(PATH).expect(200)["data"] if one["service"] == service)


def take_mail(mail: MailServer, containing: bytes) -> bytes:
    return next(one for one in iter(mail.take, None) if containing in one)


def wait_until_applied(read_log: Callable[[], str], times: int = 1) -> None:
    wait_until(lambda: read_log().count("connections_applied") >= times, "the node follows")


def test_no_credential_is_shown_or_stored_in_clear_and_a_restore_needs_the_sheet(
    start_node: StartNode, mail: MailServer, bucket: s3.Bucket
) -> None:
    with (
        FakeStripe("sk_live_MarkedStripeKey0042") as stripe,
        fake_sendcloud.FakeSendcloud() as carrier,
        Receiver() as traces,
    ):
        urls = {
            "stripe.url": stripe.url,
            "sendcloud.url": carrier.url,
            "sendcloud.points_url": carrier.url,
        }
        tracing = {"otlp.url": traces.url(), "otlp.sample_bp": 10_000, "log.level": "debug"}
        node = start_node(options_for(mail) | urls | tracing)
        api = owner(node).api
        labels = {"public_key": fake_sendcloud.PUBLIC_KEY, "secret_key": fake_sendcloud.SECRET}
        responses = [
            failure_of(api, "mail", mail_form(mail) | {"password": "MarkedTypo"}),
            failure_of(api, "stripe", stripe_form(stripe) | {"secret_key": "sk_live_MarkedTypo"}),
            failure_of(api, "backups", bucket_form(bucket) | {"secret_key": "MarkedTypo"}),
            connect(api, "mail", mail_form(mail)),
            connect(api, "stripe", stripe_form(stripe)),
            connect(api, "sendcloud", labels),
        ]
        sheet = connect(api, "backups", bucket_form(bucket))["recovery_sheet"]
        responses.append(connect(api, "backups", bucket_form(bucket)))
        backups = Backups(sheet["location"])
        backups.options |= bucket.options | {"backup.secret": sheet["backup_secret"]}
        wait_until(backups.moments, "the first backup is complete", pause=0.3)
        wait_until(lambda: "…0042" in str(api.get_all(AUDIT_PATH)), "the change is audited")
        for path in (
            PATH,
            "/v1/market",
            "/v1/admin/market/checklist",
            f"{AUDIT_PATH}&limit=100",
        ):
            responses.append(api.get(path).expect(200))
        export = zipfile.ZipFile(io.BytesIO(api.get("/v1/me/export").body))
        responses += [export.read(name).decode() for name in export.namelist()]
        explained = run_program("config", "explain", "--data-dir", node.data)[1]
        assert "shop@first.test" in explained
        node.stop()

    restored = backups.restore(options=options_for(mail) | urls)
    places = {
        "responses": json.dumps([responses, explained]).encode(),
        "traces": b"".join(one.content for one in traces.received),
    }
    assert PATH.encode() in places["traces"]
    for file in (*node.directory.rglob("*"), *restored.directory.rglob("*")):
        if file.is_file():
            places[str(file)] = file.read_bytes()

    def find(text: str) -> list[str]:
        return [name for name, content in places.items() if text.encode() in content]

    # The sender is no secret. It shows that compression does not hide the stored connections.
    assert any(name.startswith(str(node.data / "log")) for name in find("shop@first.test"))
    for secret in (
        "Marked",
        "sesame",
        USER,
        *(secret for *_, secret in stripe.endpoints.values()),
        fake_sendcloud.SECRET,
        s3.SECRET,
        sheet["backup_secret"],
    ):
        assert find(secret) == [], secret
    assert find(sheet["credentials_key"]) == [str(node.data / "keys" / "connections")]

    with restored:
        api = owner(restored).api
        assert shown(api, "mail")["status"] == "key_missing"
        api.post(KEY_PATH, {"credentials_key": "0" * 64}).expect_problem(422, "validation_failed")
        api.post(KEY_PATH, {"credentials_key": sheet["credentials_key"].upper()}).expect(204)
        assert shown(api, "mail")["status"] == "in_use"


def test_a_session_without_the_second_factor_changes_nothing(
    start_node: StartNode, mail: MailServer
) -> None:
    stolen = with_password(owner(start_node(options_for(mail))))
    for refused in (
        stolen.put(f"{PATH}/mail", mail_form(mail)),
        stolen.post(f"{PATH}/backups/remove"),
        stolen.post(KEY_PATH, {"credentials_key": "0" * 64}),
    ):
        refused.expect_problem(403, "second_factor_required")
    assert mail.greetings == []


def test_another_destination_waits_and_is_announced_through_the_old_one(
    start_node: StartNode, mail: MailServer
) -> None:
    node = start_node(options_for(mail))
    api = owner(node).api
    assert not connect(api, "mail", mail_form(mail))["waits"]
    wait_until_applied(node.log_text)
    assert not connect(api, "mail", mail_form(mail))["waits"]
    assert failure_of(api, "mail", mail_form(mail) | {"password": None})
    assert shown(api, "mail")["last_check"]["passed"]
    api.post(f"{PATH}/mail/remove").expect_problem(409, "invalid_transition")

    other = mail_form(mail, "shop@second.test")
    assert connect(api, "mail", other)["waits"]
    assert b"shop@first.test" in take_mail(mail, b"48 hours")
    [announced] = api.get("/v1/admin/market/troubles").expect(200)["waiting_changes"]
    assert announced["service"] == "mail"
    api.post(f"{PATH}/mail/cancel").expect(204)
    skip = "ctl", "--admin", node.admin, "apply-connection", "mail"
    assert "No change" in run_program(*skip)[2]

    connect(api, "mail", other)
    assert run_program(*skip)[0] == 0
    wait_until_applied(node.log_text, 2)
    person = Market(node.http, node.admin).person()
    person.api.post("/v1/auth/otp", {"purpose": "verify_email"}).expect(202)
    assert b"shop@second.test" in take_mail(mail, person.email.encode())
    assert not connect(api, "mail", mail_form(mail, "hello@second.test"))["waits"]


def test_options_lock_their_service_and_a_first_entry_waits_after_the_trial(
    start_node: StartNode, mail: MailServer, bucket: s3.Bucket
) -> None:
    api = owner(
        start_node(options_for(mail) | mail.options | {"payments.provider": "none"})
    ).api
    api.put(f"{PATH}/mail", mail_form(mail)).expect_problem(409, "invalid_transition")
    assert api.post(f"{PATH}/mail/check").expect(200)["passed"]
    assert shown(api, "mail")["status"] == "set_by_operator"
    assert shown(api, "stripe")["status"] == "off_by_operator"
    assert connect(api, "backups", bucket_form(bucket))["waits"]
    assert shown(api, "backups")["status"] == "absent"


def test_addresses_from_the_browser_reach_no_private_network(
    start_node: StartNode, mail: MailServer
) -> None:
    node = start_node(options_for(mail))
    api = owner(node).api
    connect(api, "mail", mail_form(mail))
    node.stop()
    connections = len(mail.connections)
    node.restart({"providers.allow_private_addresses": False})
    assert not api.post(f"{PATH}/mail/check").expect(200)["passed"]
    assert "465, 587" in str(api.put(f"{PATH}/mail", mail_form(mail)).expect(422))

    address = f"127.0.0.1:{mail.port}/own"
    for service, field, form in (
        ("backups", "url", {"key_id": "a", "secret_key": "b"}),
        ("pictures", "url", {"key_id": "a", "secret_key": "b"}),
        ("sign_in", "issuer", {"name": "ID", "client_id": "shop"}),
    ):
        for url in (f"http://{address}", f"https://user@{address}", f"file:{node.directory}"):
            api.put(f"{PATH}/{service}", form | {field: url}).expect_problem(
                422, "validation_failed"
            )
        assert "public" in failure_of(api, service, form | {field: f"https://{address}"})
    assert len(mail.connections) == connections


def test_stripe_waits_for_its_mode_and_then_takes_only_keys_of_its_account(
    start_node: StartNode, mail: MailServer
) -> None:
    with FakeStripe() as stripe:
        node = start_node(options_for(mail) | LIVE_ON_LOOPBACK | {"stripe.url": stripe.url})
        api = owner(node).api
        connect(api, "stripe", stripe_form(stripe))
        endpoints = set(stripe.endpoints)
        connect(api, "stripe", {"publishable_key": stripe.publishable_key, "countries": ["DE"]})
        assert set(stripe.endpoints) == endpoints
        assert len(endpoints) == 3
        assert shown(api, "stripe")["status"] == "unused"

        end = "/v1/admin/market/trial/end"
        wait_until(lambda: api.post(end, {"target": "live"}).status < 300, "the trial ends")
        wait_until(
            lambda: node.log_text().count("resalehub serves") == 2 and node.responds("/readyz"),
            "the market is live",
            30,
            show=node.log_tail,
        )
        assert shown(api, "stripe")["status"] == "in_use"
        assert not connect(api, "stripe", stripe_form(stripe))["waits"]
        api.post(f"{PATH}/stripe/remove").expect_problem(409, "invalid_transition")
        stripe.platform["id"] = "acct_other"
        assert "acct_other" in failure_of(api, "stripe", stripe_form(stripe))


def test_the_key_reaches_every_node_also_one_that_joins_later(mail: MailServer) -> None:
    with Cluster(2, options_for(mail), partitions=2) as cluster:
        token = owner(cluster[0]).api.token
        connect(Client(cluster[0].http, token), "mail", mail_form(mail))
        cluster.add()
        clients = [Client(one.http, token) for one in cluster.members]
        wait_until(
            lambda: all(shown(api, "mail")["status"] == "in_use" for api in clients),
            "all nodes have the key",
            show=cluster.logs,
        )
        assert clients[-1].post(f"{PATH}/mail/check").expect(200)["passed"]
