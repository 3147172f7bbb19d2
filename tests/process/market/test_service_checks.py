"""The check of a service changes nothing, and the watch uses it sparingly."""

import contextlib

import pytest
from harness import fake_sendcloud, s3
from harness.fake_stripe import LIVE_ON_LOOPBACK, FakeStripe
from harness.mail_server import MailServer
from harness.market import owner
from harness.payouts import wait_for
from harness.story import Market
from harness.waiting import wait_until
from market.test_connected_services import (
    PATH,
    bucket_form,
    connect,
    failure_of,
    mail_form,
    options_for,
    stripe_form,
    wait_until_applied,
)
from market.test_trial_end import connect_stripe, end_trial, wait_for_mode
from market.test_trouble import QUICK, banners, step


@pytest.fixture
def mail(tmp_path):
    with MailServer(tmp_path) as server:
        yield server


@pytest.fixture
def stripe():
    with FakeStripe(has_delays=False) as running:
        yield running


def test_a_refused_form_changes_nothing_at_stripe(start_node, mail, stripe):
    api = owner(start_node(options_for(mail) | {"stripe.url": stripe.url})).api
    connect(api, "stripe", stripe_form(stripe))
    before = set(stripe.endpoints)
    for name in before:
        stripe.objects[name]["status"] = "disabled"
    stripe.inactive_methods = {"paypal"}
    failure_of(api, "stripe", stripe_form(stripe) | {"payment_methods": ["card", "paypal"]})
    assert set(stripe.endpoints) == before
    assert not api.post(f"{PATH}/stripe/check").expect(200)["passed"]

    connect(api, "stripe", stripe_form(stripe))
    assert len(set(stripe.endpoints) - before) == len(stripe.endpoints) == 3


def test_the_watch_notices_disabled_charges(start_node, stripe):
    node = start_node(QUICK | stripe.node_options())
    stripe.deliver_to(node.http)
    olivia = owner(node)
    stripe.platform["charges_enabled"] = False
    wait_until(lambda: "Activate" in banners(olivia).get("payment_provider", ""), "a banner", 20)


def test_sendclouds_webhook_for_another_shop_stays_unless_the_owner_agrees(start_node, mail):
    with fake_sendcloud.FakeSendcloud() as carrier:
        carrier.integration |= {"webhook_active": True, "webhook_url": "https://old.example/hook"}
        urls = {"sendcloud.url": carrier.url, "sendcloud.points_url": carrier.url}
        api = owner(start_node(options_for(mail) | urls)).api
        form = {"public_key": fake_sendcloud.PUBLIC_KEY, "secret_key": fake_sendcloud.SECRET}
        assert "webhook" in str(connect(api, "sendcloud", form)["check"]["findings"])
        assert carrier.integration["webhook_url"] == "https://old.example/hook"
        connect(api, "sendcloud", form | {"replaces_webhook": True})
        assert carrier.integration["webhook_url"].startswith("https://shop.example/")


def test_backups_are_unproved_until_their_sheet_is_confirmed(start_node, mail):
    with contextlib.closing(s3.Bucket("sheet")) as bucket:
        olivia = owner(start_node(options_for(mail)))
        sheet = connect(olivia.api, "backups", bucket_form(bucket))["recovery_sheet"]
        wait_until(lambda: "no_recovery_sheet" in step(olivia, "backups")["unproved"], "a demand")
        path = "/v1/admin/market/recovery-sheet/confirm"
        olivia.api.post(path, {"secret_end": "zzzzzz"}).expect(422)
        olivia.api.post(path, {"secret_end": sheet["backup_secret"][-6:]}).expect(204)
        assert "no_recovery_sheet" not in step(olivia, "backups")["unproved"]


def test_a_bucket_that_keeps_versions_gets_a_warning(start_node, mail):
    with contextlib.closing(s3.Bucket("versions")) as bucket:
        versioning = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
        assert bucket.moto.put("/versions?versioning", data=versioning).status_code == 200
        api = owner(start_node(options_for(mail))).api
        assert "lifecycle" in str(connect(api, "backups", bucket_form(bucket))["check"])


@pytest.mark.parametrize("port", [2465, 2525, 2587])
def test_the_form_takes_the_ports_that_hosting_companies_leave_open(start_node, port):
    api = owner(start_node()).api
    form = {"host": "127.0.0.1", "port": port, "from": "shop@example.org"}
    assert "/port" not in str(api.put(f"{PATH}/mail", form).json)


def test_a_broken_mail_login_is_mended_without_the_wait(start_node, mail, monkeypatch):
    node = start_node(options_for(mail))
    api = owner(node).api
    connect(api, "mail", mail_form(mail))
    wait_until_applied(node.log_text)
    monkeypatch.setattr("harness.mail_server.USER", "new@mail.example")
    assert not connect(api, "mail", mail_form(mail) | {"user": "new@mail.example"})["waits"]


def test_a_market_of_ads_adds_its_first_mail_server_and_stripe_at_once(start_node, mail, stripe):
    node = start_node(options_for(mail) | LIVE_ON_LOOPBACK
                      | {"stripe.url": stripe.url, "cluster.partitions": 2})
    olivia, market = owner(node), Market(node.http, node.admin)
    end_trial(olivia, node, "none").expect(202)
    wait_for_mode(olivia, [node], "none")
    listing = market.seller().sell()
    assert not connect(olivia.api, "mail", mail_form(mail))["waits"]

    connect_stripe(olivia, stripe, [node], "live")
    end_trial(olivia, node, "live").expect(202)
    wait_for_mode(olivia, [node], "live")
    wait_for(lambda: market.visitor().get(f"/v1/listings/{listing['id']}").json["status"],
             "published")
