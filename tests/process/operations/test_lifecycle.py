"""Options, start, data directory, shutdown, logs and metrics of a single node."""

import contextlib
import json
import re
import signal
import socket
import threading
import time

from harness.node import TEST_OPTIONS, Node, run_program
from harness.raw import RawConnection
from harness.story import Market
from harness.waiting import wait_until


def refused_to_serve(node, *words):
    """Starts `resalehub serve`, which must fail. Returns the exit status and the error message."""
    status, printed, error = run_program("serve", "--data-dir", node.data, "--http", "127.0.0.1:0",
                                        "--admin", "127.0.0.1:0", *words)
    assert printed == "", printed
    assert re.search(r"^resalehub: .+\.?$", error, re.MULTILINE), error
    assert "terminate" not in error and "what()" not in error
    return status, error

# -- options ---------------------------------------------------------------------------------------


def test_help_needs_no_running_node():
    for words in (("--help",), ("serve", "--help"), ("config", "--help")):
        status, printed, _ = run_program(*words)
        assert status == 0 and "resalehub" in printed.lower() or "--data-dir" in printed


def test_each_option_is_explained_with_its_value_and_its_source(tmp_path):
    file = tmp_path / "shop.toml"
    file.write_text(
        "[limits]\nsignup_per_min = 7\nlogin_per_min = 8\n[checkout]\nreservation_ms = 1500\n")
    status, printed, _ = run_program(
        "config", "explain", "--json", "--config", file, "--checkout.reservation_ms=2000",
        environment={"RESALEHUB_LIMITS_LOGIN_PER_MIN": "9"})
    assert status == 0
    rows = {row["name"]: row for row in json.loads(printed)}
    assert rows["limits.signup_per_min"]["value"] == 7
    assert str(file) in rows["limits.signup_per_min"]["source"]
    assert rows["limits.login_per_min"]["value"] == 9
    assert "environment" in rows["limits.login_per_min"]["source"]
    assert rows["checkout.reservation_ms"]["value"] == 2000
    assert "flag" in rows["checkout.reservation_ms"]["source"]
    assert rows["http.port"]["source"] == "default"
    assert all(row["sentence"] for row in rows.values())
    status, plain, _ = run_program("config", "explain")
    assert status == 0 and all(name in plain for name in rows)


def test_a_second_node_starts_although_the_default_port_for_links_is_taken(start_node):
    with socket.socket() as other:
        other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        with contextlib.suppress(OSError):  # another process may have it already
            other.bind(("127.0.0.1", 7080))
            other.listen()
        start_node({"links.port": None})
        refused = Node({"links.port": 7080})
        refused.launch()
        assert refused.wait() != 0 and "7080" in refused.log_text()
        refused.discard()


def test_an_invalid_option_is_refused_with_a_message(tmp_path):
    unknown = tmp_path / "unknown.toml"
    unknown.write_text("[limits]\nsurprise = 1\n")
    broken = tmp_path / "broken.toml"
    broken.write_text("[limits\n")
    for words, environment in (
            (["--limits.surprise=1"], {}), (["--surprise"], {}), (["surprise"], {}),
            (["--http.port=70000"], {}), (["--http.port=x"], {}),
            (["--checkout.reservation_ms=-1"], {}),
            (["--log.level=loud"], {}), (["--http", "here"], {}),
            (["--config", unknown], {}), (["--config", broken], {}),
            (["--config", tmp_path / "absent.toml"], {}),
            ([], {"RESALEHUB_SURPRISE": "1"}), ([], {"RESALEHUB_HTTP_PORT": "x"})):
        status, _, error = run_program("serve", "--data-dir", tmp_path / "data", *words,
                                      environment=environment)
        assert status == 2, (words, error)
        assert "resalehub:" in error and len(error.strip().splitlines()) <= 3, error
    assert not (tmp_path / "data").exists()
    for words in ((), ("surprise",), ("config",)):
        assert run_program(*words)[0] == 2

# -- the data directory ----------------------------------------------------------------------------


def test_a_directory_in_use_is_refused_without_affecting_its_node(start_node):
    node = start_node()
    status, error = refused_to_serve(node)
    assert status == 1 and "in use" in error
    assert node.responds("/readyz")


def test_a_directory_of_a_newer_format_is_refused_and_left_alone(start_node):
    node = start_node()
    node.stop()
    identity = node.data / "identity"
    before = json.loads(identity.read_text())
    identity.write_text(json.dumps(before | {"format": before["format"] + 1, "new": [1]}))
    kept = identity.read_bytes()
    status, error = refused_to_serve(node)
    assert status == 2 and "format" in error
    assert identity.read_bytes() == kept
    identity.write_text("nonsense")
    assert refused_to_serve(node)[0] == 2
    identity.write_text(json.dumps(before))
    node.restart()


def test_a_directory_with_foreign_files_is_refused_and_left_alone(tmp_path):
    (tmp_path / "holiday.jpg").write_bytes(b"precious")
    status, _, error = run_program("serve", "--data-dir", tmp_path, "--http", "127.0.0.1:0",
                                  "--admin", "127.0.0.1:0")
    assert status == 2 and "resalehub:" in error
    assert [one.name for one in tmp_path.iterdir()] == ["holiday.jpg"]


def test_an_address_in_use_is_refused(start_node):
    node = start_node()
    with Node() as other:
        other.stop()
        for _ in range(8):  # repeated, because it may fail at different stages of the start
            status, _, error = run_program("serve", "--data-dir", other.data, "--http", node.http,
                                          "--admin", "127.0.0.1:0")
            assert status == 1 and "resalehub:" in error, error


def test_secret_files_are_readable_only_by_their_owner(start_node):
    node = start_node()
    for one in node.data.rglob("*"):
        assert one.stat().st_mode & 0o007 == 0 or one.parent.stat().st_mode & 0o007 == 0 or (
            node.data.stat().st_mode & 0o077 == 0), one

# -- shutdown --------------------------------------------------------------------------------------


def test_a_stop_finishes_running_requests_and_exits_with_0(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller, buyers = market.seller(), [market.person(f"Buyer {n}") for n in range(8)]
    thing = seller.sell(quantity=1_000)
    checkouts = [one.check_out(thing) for one in buyers]
    responses = []

    def pay(one, checkout):
        responses.append(one.try_to_pay(checkout))

    paying = [threading.Thread(target=pay, args=pair) for pair in zip(buyers, checkouts)]
    for one in paying:
        one.start()
    wait_until(lambda: responses, "the first response has arrived", pause=0.001)
    status = node.stop()
    for one in paying:
        one.join()
    assert status == 0
    node.restart()
    done = sum(one.get_checkout(checkout)["status"] == "completed"
               for one, checkout in zip(buyers, checkouts))
    acknowledged = sum(response.status == 200 for response in responses)
    assert done >= acknowledged >= 1


def test_a_stop_closes_idle_connections_at_once(start_node):
    node = start_node()
    idle = [RawConnection(node.http) for _ in range(20)]
    assert node.responds("/healthz")
    began = time.monotonic()
    assert node.stop() == 0
    assert time.monotonic() - began < 5
    assert all(one.is_closed() for one in idle)


def test_an_unresponsive_client_does_not_delay_a_stop(start_node):
    node = start_node({"server.stop_ms": 500, "checkout.reservation_ms": 60_000,
                       "limits.request_deadline_ms": 60_000})
    market = Market(node.http, node.admin)
    buyer = market.person("Bea")
    checkout = buyer.check_out(market.seller().sell())
    with RawConnection(node.http) as stuck:
        stuck.send(b"POST /v1/checkouts/%s/complete HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s"
                   b"\r\nIdempotency-Key: x\r\nContent-Type: application/json\r\n"
                   b"Content-Length: 39\r\n\r\n{\"payment_method\":\"pm_sandbox_timeout\"}"
                   % (checkout["id"].encode(), buyer.api.token.encode()))
        wait_until(lambda: buyer.get_checkout(checkout)["status"] == "awaiting_payment",
                   "the payment is running")
        assert node.stop(10) == 0
    node.restart()
    assert buyer.get_checkout(checkout)["status"] == "awaiting_payment"


def test_sigint_stops_the_node(start_node):
    node = start_node()
    node.process.send_signal(signal.SIGINT)
    assert node.wait() == 0


def test_a_background_job_of_a_shell_handles_sigint(start_node):
    before = signal.signal(signal.SIGINT, signal.SIG_IGN)  # as a shell does for background jobs
    try:
        node = start_node()
    finally:
        signal.signal(signal.SIGINT, before)
    node.process.send_signal(signal.SIGINT)
    assert node.wait() == 0

# -- logs, metrics and health ----------------------------------------------------------------------


def test_the_log_has_json_lines_with_request_ids(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    buyer = market.person("Bea")
    response = buyer.api.get("/v1/me")
    refused = buyer.api.get("/v1/listings/lst_x")
    secret = buyer.session["refresh_token"]
    profile = buyer.api.get(f"/v1/users/{buyer.id}")
    node.stop()
    lines = [line for line in node.log_text().splitlines() if not line.startswith("resalehub ")]
    rows = [json.loads(line) for line in lines]
    assert all(row["time"].endswith("Z") and row["level"] and row["event"] for row in rows)
    by_id = {row["request_id"]: row for row in rows if row["event"] == "request"}
    mine = by_id[response.field("Request-Id")]
    assert (mine["method"], mine["route"], mine["status"]) == ("GET", "/v1/me", 200)
    assert by_id[refused.json["request_id"]]["status"] == 404
    assert by_id[refused.json["request_id"]]["path"] == "/v1/listings/*"
    assert by_id[profile.field("Request-Id")]["path"] == f"/v1/users/{buyer.id}"
    assert mine["address"] == ""
    text = node.log_text()
    for private in (secret, buyer.api.token, "correct horse", buyer.email):
        assert private not in text
    assert rows[-1]["event"] == "stopped"


def test_client_input_cannot_forge_a_log_line(start_node):
    node = start_node({"log.personal_data": True})
    Market(node.http).visitor().get('/v1/x%0A{"event":"forged"}%22%1b[31m')
    node.stop()
    lines = [line for line in node.log_text().splitlines() if not line.startswith("resalehub ")]
    assert all(json.loads(line)["event"] != "forged" for line in lines)
    assert "\x1b" not in node.log_text()
    assert '"address":"127.0.0.1"' in node.log_text()


def test_metrics_count_requests(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    api = market.visitor()
    for _ in range(7):
        api.get("/v1/listings")
    text = market.operator().get("/metrics").body.decode()
    sample = re.compile(r"^[a-z_:][a-z0-9_:]*(\{[^}]*\})? \S+$")
    lines = [line for line in text.splitlines() if line and not line.startswith("#")]
    assert lines and all(sample.match(line) for line in lines)
    counted = [line for line in lines if '"/v1/listings"' in line and "GET" in line
               and line.rsplit(" ", 1)[1] in ("7", "7.0")]
    assert counted, text


def test_health_and_readiness_are_served_on_both_listeners(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    for api in (market.visitor(), market.operator()):
        assert api.get("/healthz").expect(200) == {"status": "ok", "detail": None}
        assert api.get("/readyz").expect(200) == {"status": "ready", "detail": None}


def test_a_node_can_run_several_event_loops_and_workers():
    with Node(TEST_OPTIONS | {"http.threads": 2, "cluster.workers": 2}) as node:
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person("Bea")
        assert buyer.buy(seller.sell())["status"] == "completed"
        room = buyer.open_room(seller.sell())
        subscribers = [seller.live() for _ in range(8)]
        for live in subscribers:
            live.subscribe(room)
        sent = buyer.send_message(room, "to all loops")
        assert [live.receive_chat() for live in subscribers] == [sent] * 8
