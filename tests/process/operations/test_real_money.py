"""A market with live payments has the same protections, however it was started and however old it
is. Stripe is the imitation, with a live key."""

import contextlib
import dataclasses
import email
import email.policy
import json
import pathlib
import re
import shutil
import subprocess
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import pytest
import yaml
from harness import s3
from harness.backups import Backups, signed_in
from harness.client import Client, admin_addresses
from harness.cluster import fetch
from harness.codes import PASSWORD, Authenticator
from harness.fake_stripe import LIVE_ON_LOOPBACK, FakeStripe
from harness.mail_server import USER, MailServer
from harness.node import Node, run_program
from harness.operating import run_with_options
from harness.story import Market, Person
from harness.tools import DEPLOY
from harness.waiting import TIMEOUT_FACTOR, wait_until
from test_delivery import COMPOSE_FILE, Containers, chart_objects, options_of, pod_of

DAY_MS = 86_400_000
SERVICES = "/v1/admin/market/connections"
TRIAL = "/v1/admin/market/trial"
BEHIND_PROXY = {"RESALEHUB_ALLOW_UNSAFE": "plain_http"}
PROTECTIONS = {"without_token": 401, "safeguards": True, "safeguards_after_turning_off": True,
               "needs_verified_email": True, "holds_until_completed": True,
               "first_sales": {"count": 3, "hold_ms": 14 * DAY_MS}}
Options = dict[str, Any]


@dataclasses.dataclass
class Start:
    """A command that starts a node, with its variables."""

    command: list[str]
    variables: dict[str, str]
    token_file: pathlib.Path | None = None  # None: the node creates the token


@pytest.fixture
def stripe() -> Iterator[FakeStripe]:
    with FakeStripe() as running:
        yield running


@pytest.fixture
def mail(tmp_path: pathlib.Path) -> Iterator[MailServer]:
    with MailServer(tmp_path) as server:
        yield server


@pytest.fixture
def containers(tmp_path: pathlib.Path) -> Iterator[Containers]:
    started = Containers(tmp_path)
    admin_addresses.add(f"{started.hosts[0]}:9080")
    yield started
    for process in started.processes:
        process.kill()
        process.wait()


def live_keys(stripe: FakeStripe) -> Options:
    return {name: value for name, value in stripe.node_options().items()
            if name not in LIVE_ON_LOOPBACK}


def mail_options(mail: MailServer) -> Options:
    return mail.options | {"mail.from": "shop@example.org", "mail.connections": 1}


def variables_of(options: Options) -> dict[str, str]:
    return {"RESALEHUB_" + name.upper().replace(".", "_"): str(value)
            for name, value in options.items()}


def sign_up(http: str, mail: MailServer) -> Client:
    """Returns the client of a new user, whose code has come through the mail server."""
    api, address = Client(http), f"{uuid.uuid4().hex}@example.org"
    sent = api.post("/v1/auth/otp", {"purpose": "sign_up", "email": address}).expect(202)
    received = next(one for one in iter(mail.take, None) if address.encode() in one)
    code = email.message_from_bytes(received, policy=email.policy.default)["Subject"][:6]
    api.token = api.post_with_key("/v1/auth/signup", {
        "email": address, "password": PASSWORD, "display_name": "Sam", "otp_id": sent["otp_id"],
        "code": code}).expect(201)["access_token"]
    return api


def protections_of(containers: Containers, start: Start, mail: MailServer) -> dict[str, Any]:
    host = containers.hosts[0]
    http, admin, data = f"{host}:8080", f"{host}:9080", containers.folder / host
    found: dict[str, Any] = {"without_token": Client(admin).get("/admin/nodes").status}
    assert found["without_token"] == 401

    token_file = start.token_file or data / "admin-token"
    assert start.token_file or token_file.stat().st_mode & 0o777 == 0o600
    flags = ["--token", f"file:{token_file}"] if start.token_file else []
    operator = Client(admin, token_file.read_text().strip())
    wait_until(lambda: operator.get("/admin/nodes").expect(200), "the cluster is founded", 30)
    status, nodes, error = run_program("ctl", "nodes", "--admin", admin, *flags,
                                       environment={"RESALEHUB_DATA_DIR": str(data)})
    assert status == 0 and "active" in nodes, error

    def has_safeguards() -> Any:
        return Client(http).get("/v1/market/storefront").expect(200)["safeguards"]["on"]

    found["safeguards"] = has_safeguards()
    settings = operator.get("/admin/market").expect(200)
    operator.put("/admin/market", settings | {"safeguards": {"on": False}}).expect(409, 422)
    found["safeguards_after_turning_off"] = has_safeguards()
    terms = sign_up(http, mail).get("/v1/me/seller/payout-terms").expect(200)
    return found | {name: terms[name]
                    for name in ("needs_verified_email", "holds_until_completed", "first_sales")}


# -- the ways to start -----------------------------------------------------------------------------


def bare_serve(_: Containers) -> Start:
    return Start(["resalehub", "serve"], BEHIND_PROXY)


def setup_command(containers: Containers) -> Start:
    status, _, error = run_program("setup", "market.localhost", "--root", containers.folder,
                                   "--address", "127.0.0.1", "--internal-certificates")
    assert status == 0, error
    folder = containers.folder / "etc/resalehub"
    return Start(["resalehub", "serve", "--config", str(folder / "node.toml")], {},
                 folder / "admin-token")


def package_by_hand(_: Containers) -> Start:
    return Start(["resalehub", "serve", "--config", str(DEPLOY / "debian/node.toml")], BEHIND_PROXY)


def helm_chart(containers: Containers) -> Start:
    def localise(text: str) -> str:
        text = text.replace("$(RESALEHUB_NODE_NAME)", "shop-0")
        text = re.sub(r"shop-(\d)\.shop-nodes", lambda pod: containers.hosts[int(pod[1])], text)
        return re.sub(r"/(secrets|config)/", f"{folder}/", text)

    folder, objects = containers.folder, chart_objects("--set", "options.stage=production")
    assert options_of(objects)["stage"] == "production"
    (folder / "node.toml").write_text(localise(objects["ConfigMap", "shop"]["data"]["node.toml"]))
    (folder / "admin-token").write_text("operators-only-4711\n")
    run_program("cert", "init", "--dir", folder)
    run_program("cert", "node", "shop-0", "--dir", folder)
    [pod] = pod_of(objects)["containers"]
    variables = {one["name"]: localise(one.get("value", "shop-0")) for one in pod["env"]}
    return Start(pod["command"], variables, folder / "admin-token")


def compose_file(containers: Containers) -> Start:
    text = containers.with_addresses(COMPOSE_FILE.read_text()).replace("$$", "$")
    services = yaml.safe_load(text)["services"]
    assert containers.start(services["init"]["entrypoint"]).wait(60) == 0
    node = services[containers.hosts[0]]
    return Start(node["entrypoint"] + node["command"], node["environment"] | BEHIND_PROXY)


def launch(containers: Containers, start: Start, options: Options) -> subprocess.Popen[bytes]:
    with open(containers.folder / "log", "wb") as log:
        process: subprocess.Popen[bytes] = containers.start(
            start.command, containers.hosts[0], start.variables | variables_of(options),
            stdout=log, stderr=log)
    return process


def wait_for_starts(containers: Containers, count: int) -> None:
    log = containers.folder / "log"
    wait_until(lambda: log.read_text().count("resalehub serves") == count
               and fetch(f"{containers.hosts[0]}:8080", "/readyz")[0] == 200,
               "the node is ready", 60, show=log.read_text)


@pytest.mark.parametrize(
    "way", [bare_serve, setup_command, package_by_hand, helm_chart, compose_file])
def test_a_live_key_in_the_options_brings_all_protections(
        way: Callable[[Containers], Start], containers: Containers, stripe: FakeStripe,
        mail: MailServer) -> None:
    start, backups = way(containers), Backups(containers.folder / "backups")
    for options, fault in ((live_keys(stripe) | mail_options(mail), "no_backups"),
                           (live_keys(stripe) | backups.options, "live_without_mail")):
        assert launch(containers, start, options).wait(20 * TIMEOUT_FACTOR) == 2
        assert fault in (containers.folder / "log").read_text()

    launch(containers, start, live_keys(stripe) | mail_options(mail) | backups.options
           | {"backup.interval_ms": 500, "backup.rehearsal_interval_ms": 0})
    wait_for_starts(containers, 1)
    assert protections_of(containers, start, mail) == PROTECTIONS
    wait_until(backups.moments, "the node takes a backup", 30, 0.2)


def test_the_end_of_a_trial_from_the_setup_link_brings_all_protections(
        containers: Containers, stripe: FakeStripe, mail: MailServer) -> None:
    start = Start(["resalehub", "serve"],
                  {"RESALEHUB_ALLOW_UNSAFE": "plain_http,private_addresses"})
    launch(containers, start, {
        "stripe.url": stripe.url, "providers.allow_private_addresses": "true",
        "mail.authority": mail.options["mail.authority"], "mail.connections": 1,
        "messaging.site_url": "https://shop.example", "backup.rehearsal_interval_ms": 0})
    wait_for_starts(containers, 1)
    log = containers.folder / "log"
    link = wait_until(lambda: re.search(r"has no owner yet: open \S+[#=](\S+)", log.read_text()),
                      "the node prints the link for its owner", show=log.read_text)
    owner = Person(Market(f"{containers.hosts[0]}:8080"), "Olivia")
    owner.api.post("/v1/market/owner", {"token": link[1]}).expect(204)
    owner.api.authenticator = Authenticator(owner)

    def wait_for_obstacle(reason: str | None) -> None:
        def read() -> Any:
            [choice] = [one for one in owner.api.get(TRIAL).expect(200)["choices"]
                        if one["target"] == "live"]
            return choice["obstacle"]

        wait_until(lambda: (read() or {}).get("reason") == reason, reason, show=read)

    def connect(service: str, form: Options) -> None:
        assert owner.api.put(f"{SERVICES}/{service}", form).expect(200)["check"]["passed"]

    connect("stripe", {"publishable_key": stripe.publishable_key, "secret_key": stripe.key})
    wait_for_obstacle("no_mail")
    connect("mail", {"host": "127.0.0.1", "port": mail.port, "from": "shop@example.org",
                     "user": USER, "password": "sesame"})
    wait_for_obstacle("no_backups")
    owner.api.post(f"{TRIAL}/end", {"target": "live"}).expect_problem(409, "invalid_transition")
    with contextlib.closing(s3.Bucket("real-money")) as bucket:
        connect("backups", {"url": bucket.options["s3.url"], "region": s3.REGION,
                            "key_id": s3.KEY_ID, "secret_key": s3.SECRET})
        wait_for_obstacle(None)
        owner.api.post(f"{TRIAL}/end", {"target": "live"}).expect(202)
        wait_for_starts(containers, 2)
        assert protections_of(containers, start, mail) == PROTECTIONS
        owner.api.post(f"{SERVICES}/backups/remove").expect_problem(409, "invalid_transition")
        wait_until(lambda: any(key.endswith("catalog") for key in bucket.sizes()),
                   "the node takes a backup", 30)


# -- trials, and markets that run already ----------------------------------------------------------


def test_a_sandbox_needs_no_token_and_holds_no_first_sales(start_node: Callable[..., Node]) -> None:
    node = start_node({"cluster.partitions": 1})
    Client(node.admin).get("/admin/nodes").expect(200)
    terms = Market(node.http).seller().api.get("/v1/me/seller/payout-terms").expect(200)
    assert (terms["first_sales"], terms["needs_verified_email"]) == (None, False)
    assert not {"admin-token", "backups"} & {one.name for one in node.data.iterdir()}
    assert "unsafe_setting" not in node.log_text()


def test_live_payments_refuse_what_production_refuses(stripe: FakeStripe) -> None:
    node = Node(live_keys(stripe) | {"providers.allow_private_addresses": True,
                                     "stripe.publishable_key": None})
    for command, expected in ("serve", 2), ("doctor", 1):
        status, printed = run_with_options(node, command, "--admin.token=operators-only-4711")
        assert status == expected
        for name in ("sandbox_mail", "plain_http", "private_addresses", "no_card_form",
                     "no_backups", "admin_without_token"):
            assert re.search(f"^(error)? +{name}:", printed, re.M), printed
    assert not node.data.exists()


def test_the_command_does_not_take_an_unready_market_live(start_node: Callable[..., Node],
                                                          stripe: FakeStripe) -> None:
    node = start_node({"cluster.partitions": 1})
    trial = dict(node.options)
    node.stop()
    node.options |= live_keys(stripe)
    status, printed = run_with_options(node, "market", "go-live")
    assert status == 2 and "no_backups" in printed and "plain_http" in printed, printed
    node.options = trial
    node.restart()


class NodeWithToken(Node):
    def responds(self, path: str) -> bool:
        return bool(fetch(self.http, path)[0] == 200)


@pytest.mark.parametrize("storage_secret", [None, "the secret of the encrypted data folder"])
def test_an_older_live_market_starts_and_gets_a_token_and_backups(
        storage_secret: str | None, stripe: FakeStripe, tmp_path: pathlib.Path) -> None:
    options = {"cluster.partitions": 1, "storage.encryption_secret": storage_secret,
               "backup.rehearsal_interval_ms": 0}
    with NodeWithToken(stripe.node_options() | options) as node:
        seller = Market(node.http).seller()
        node.stop()
        node.options |= dict.fromkeys(LIVE_ON_LOOPBACK)
        assert node.launch().wait() == 2, "a market that this version has created stays checked"
        identity = json.loads((node.data / "identity").read_text())
        (node.data / "identity").write_text(json.dumps(identity | {"first_format": 9}))
        node.log.unlink()

        node.restart()
        for text in f"{node.data}/admin-token", "local_backups", "plain_http":
            assert text in node.log_text()
            assert text in run_with_options(node, "doctor")[1]
        Client(node.admin).get("/admin/nodes").expect(401)
        config = tmp_path / "node.toml"
        config.write_text(f'data_dir = "{node.data}"\nadmin.port = {node.admin.split(":")[1]}\n')
        assert run_program("ctl", "nodes", "--config", config)[0] == 0
        terms = seller.api.get("/v1/me/seller/payout-terms").expect(200)
        assert terms["first_sales"] == PROTECTIONS["first_sales"]

        backups, secret_file = Backups(node.data / "backups"), node.data / "backup-secret"
        assert secret_file.exists() == (storage_secret is None)
        backups.options["backup.secret"] = storage_secret or f"file:{secret_file}"
        wait_until(backups.moments, "the node takes a backup", 30, 0.2, node.log_tail)
        token = (node.data / "admin-token").read_text().strip()
        node.stop()
        assert node.restart().log_text().count("secret_created") == 2 - bool(storage_secret)
        Client(node.admin, token).get("/admin/nodes").expect(200)
        with backups.restore(options=stripe.node_options()) as restored:
            signed_in(restored, seller).get("/v1/me").expect(200)


def test_local_backups_do_not_fill_the_disk(stripe: FakeStripe) -> None:
    with Node(stripe.node_options() | {"cluster.partitions": 1}) as node:
        node.stop()
        allowed = str(LIVE_ON_LOOPBACK["allow_unsafe"]).replace("no_backups,", "")
        node.restart({"allow_unsafe": allowed,
                      "storage.free_min_bytes": shutil.disk_usage(node.data).free * 2 // 3})
        wait_until(lambda: "has no room for a backup" in node.log_text(), "the backup fails",
                   show=node.log_tail)
        assert not (node.data / "backups" / "catalog").exists()
