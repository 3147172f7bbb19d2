"""What a service manager and an operator expect: checks, exit statuses, signals and warnings."""

import http.client
import json
import signal
import socket
import ssl

from harness.client import Client
from harness.fake_stripe import API_KEY
from harness.node import Node, run_program
from harness.operating import metric, run_with_options, write_config
from harness.waiting import wait_until

PRODUCTION = {"stage": "production", "allow_unsafe": "plain_http,admin_without_token,no_backups",
              "payments.provider": "stripe", "stripe.api_secret": API_KEY,
              "stripe.url": "http://127.0.0.1:9", "stripe.webhook_secret": "whsec_own",
              "stripe.connect_webhook_secret": "whsec_connect", "mail.url": "smtp://127.0.0.1:9",
              "cluster.partitions": 2}
FINISHED = {"messaging.site_url": "https://shop.example", "mail.from": "shop@example.org",
            "stripe.publishable_key": "pk_live_shop"}


def issue_certificate(folder, days):
    folder.mkdir(exist_ok=True)
    run_program("cert", "init", "--dir", folder)
    run_program("cert", "node", "n1", "--days", days, "--dir", folder)
    return {"links.certificate": folder / "n1.pem", "links.key": folder / "n1.key",
            "links.authority": folder / "ca.pem"}


def test_doctor_and_serve_list_the_same_faults_at_once(tmp_path):
    node = Node(PRODUCTION | {"http.origins": "shop.example", "stripe.webhook_secret": None,
                              "http.certificate": tmp_path / "missing.pem", "http.key": "a.key"})
    doctor, serve = run_with_options(node, "doctor"), run_with_options(node, "serve")

    assert (doctor[0], serve[0]) == (1, 2)
    for fault in ("messaging.site_url", "stripe.publishable_key", "mail.from", "http.origins",
                  "stripe.webhook_secret", "missing.pem cannot be used: No such file"):
        assert fault in doctor[1] and fault in serve[1], fault
    assert not node.data.exists()


def test_an_older_market_starts_with_the_settings_that_a_new_one_refuses(start_node):
    node = start_node(PRODUCTION | FINISHED)
    node.stop()
    node.options |= {"mail.from": None, "stripe.publishable_key": None}
    assert node.launch().wait() == 2

    identity = json.loads((node.data / "identity").read_text())
    del identity["first_format"]
    (node.data / "identity").write_text(json.dumps(identity))
    node.log.unlink()
    assert "no_card_form" in node.restart().log_text()
    assert "warning  example_sender" in run_with_options(node, "doctor")[1]


def test_production_warns_of_plain_addresses_and_demands_tls_of_browsers(start_node, tmp_path):
    files = issue_certificate(tmp_path, 30)
    node = start_node({
        "stage": "production", "allow_unsafe": "sandbox_payments,sandbox_mail,admin_without_token",
        "http.certificate": files["links.certificate"], "http.key": files["links.key"],
        "stripe.url": "http://stripe.example", "cluster.partitions": 1})  # unused by the sandbox
    context = ssl.create_default_context(cafile=files["links.authority"])
    context.check_hostname = False
    connection = http.client.HTTPSConnection(node.http, context=context, timeout=30)
    connection.request("GET", "/v1/nothing")
    assert connection.getresponse().getheader("Strict-Transport-Security") == "max-age=31536000"
    connection.close()

    status, printed = run_with_options(node, "doctor")
    assert status == 0, printed
    for warning in ("no_site_url", "plain_urls: stripe.url"):
        assert warning in node.log_text() and f"warning  {warning}" in printed


def test_a_start_that_may_succeed_later_ends_with_status_1(start_node):
    running = start_node({"cluster.partitions": 1})
    status, printed = run_with_options(running, "serve")
    assert status == 1 and "in use" in printed

    with socket.create_server(("127.0.0.1", 0)) as taken:
        node = Node({"cluster.partitions": 1})
        node.http = f"127.0.0.1:{taken.getsockname()[1]}"
        assert node.launch().wait() == 1 and "Cannot listen" in node.log_text()


def test_the_days_left_of_each_certificate_are_a_metric(start_node, tmp_path):
    node = start_node(issue_certificate(tmp_path, 2) | {"cluster.partitions": 1})

    def days_left(name):
        return metric(node, f'resalehub_certificate_days_left{{file="{tmp_path / name}"}}')

    assert days_left("n1.pem") in (1, 2) and days_left("ca.pem") > 800


def test_sighup_reopens_the_log_and_reloads_certificates(start_node, tmp_path):
    log = tmp_path / "node.log"
    node = start_node(issue_certificate(tmp_path / "old", 2) | {
        "log.file": log, "links.files_check_ms": "1h", "cluster.partitions": 1})
    issue_certificate(tmp_path / "new", 90)
    for file in (tmp_path / "new").iterdir():
        file.replace(tmp_path / "old" / file.name)
    log.rename(tmp_path / "node.log.1")

    node.process.send_signal(signal.SIGHUP)
    wait_until(lambda: log.exists() and "certificate_loaded" in log.read_text(), "it is logged")
    assert metric(node, f'resalehub_certificate_days_left{{file="{tmp_path}/old/n1.pem"}}') >= 89
    assert node.stop() == 0


def test_ctl_and_verify_read_a_configuration_file(tmp_path):
    node = Node({"admin.token": "a-token-of-twenty-chars", "cluster.partitions": 1}).launch()
    config = write_config(node, tmp_path / "node.toml")
    wait_until(lambda: run_program("ctl", "nodes", "--config", config)[0] == 0, "ctl is let in", 20)

    assert run_program("verify", "--config", config)[0] == 0
    status, _, error = run_program("ctl", "nodes", "--admin", node.admin)
    assert status == 1 and "--token" in error
    node.discard()


def test_an_ignored_forwarding_header_is_logged_once(start_node):
    node = start_node({"cluster.partitions": 1})
    for _ in range(2):
        Client(node.http).get("/v1/listings", headers={"X-Forwarded-For": "192.0.2.7"}).expect(200)
    node.stop()
    assert node.log_text().count("forwarded_header_ignored") == 1
