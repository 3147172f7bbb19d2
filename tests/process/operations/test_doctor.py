"""`resalehub doctor`, and the settings that production refuses."""

from harness.mail_server import MailServer
from harness.node import run_program
from harness.s3 import Bucket


def test_doctor_accepts_the_defaults_and_writes_nothing(tmp_path):
    status, printed, _ = run_program("doctor", "--data-dir", tmp_path / "data")
    assert status == 0 and "ok       free space" in printed, printed
    assert not list(tmp_path.iterdir())


def test_doctor_reports_every_problem_at_once(tmp_path):
    run_program("cert", "init", "--dir", tmp_path)
    run_program("cert", "node", "n1", "--days", 3, "--dir", tmp_path)
    status, printed, _ = run_program(
        "doctor", "--data-dir", tmp_path / "data", "--stage=production",
        "--storage.free_min_bytes=100000GiB", "--entities.memory_bytes=100000GiB",
        f"--http.certificate={tmp_path}/n1.pem", f"--http.key={tmp_path}/ca.key",
        f"--links.certificate={tmp_path}/n1.pem", f"--links.key={tmp_path}/n1.key",
        f"--links.authority={tmp_path}/ca.pem")
    assert status == 1
    for line in ("error    sandbox_payments", "error    free space", "warning  memory",
                 f"error    The file {tmp_path}/ca.key", "warning  certificate"):
        assert line in printed, printed


def test_production_starts_only_if_each_unsafe_setting_is_named(tmp_path, start_node):
    allowed = "sandbox_mail,plain_http,admin_without_token"
    status, _, error = run_program("serve", "--data-dir", tmp_path, "--stage=production",
                                   f"--allow_unsafe={allowed}")
    assert status == 2 and "sandbox_payments" in error and "plain_http" not in error
    start_node({"stage": "production", "allow_unsafe": f"{allowed},sandbox_payments"})


def try_providers(folder, options, *flags):
    """The trials of Stripe are in tests/process/money/test_stripe.py."""
    variables = {"RESALEHUB_" + name.upper().replace(".", "_"): str(value)
                 for name, value in options.items()}
    return run_program("doctor", "--providers", "--data-dir", folder / "data", *flags,
                       environment=variables)[:2]


def test_doctor_sends_a_test_mail(tmp_path):
    with MailServer(tmp_path) as server:
        options = server.options | {"mail.from": "shop@shop.example"}
        status, printed = try_providers(tmp_path, options, "--mail-to", "olga@example.org")
        assert status == 0 and b"Test mail" in server.take(), printed
        assert server.recipients == ["olga@example.org"]
        server.refusals = ["554 5.7.1 Relay access denied"]
        status, printed = try_providers(tmp_path, options)
        assert status == 1 and "access denied. Check the recipient" in printed, printed


def test_doctor_tries_a_signed_upload_and_leaves_nothing(tmp_path):
    bucket = Bucket("doctor")
    status, printed = try_providers(tmp_path, bucket.options)
    assert status == 0 and "ok       bucket: a download" in printed, printed
    assert bucket.sizes() == {}
    options = bucket.options | {"pictures.store": "s3_direct",
                                "messaging.site_url": "https://shop.example"}
    assert "allows PUT from https://shop.example with" in try_providers(tmp_path, options)[1]
    status, printed = try_providers(tmp_path, bucket.options | {"s3.region": "us-west-2"})
    assert status == 1 and "403. Check s3.region" in printed, printed
    bucket.close()
