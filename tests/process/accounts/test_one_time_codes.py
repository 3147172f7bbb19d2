"""One-time codes, and the changes of an account that they allow."""

import collections
import os
import re
import statistics
import time
from concurrent.futures import ThreadPoolExecutor

from harness import payouts
from harness.client import Client
from harness.cluster import Cluster
from harness.cluster_client import ClusterClient
from harness.codes import Mailbox, confirm, fresh_phone, receive_code, wrong
from harness.erasure import wait_until_erased
from harness.safeguards import lift
from harness.shims import ShiftedClock
from harness.story import PASSWORD, Market, Person
from harness.waiting import wait_until

IS_FULL_SIZE = bool(os.environ.get("RESALEHUB_FULL_SIZE"))
OPTIONS = {"payouts.interval_ms": 100}
OTP, VERIFY, LOGIN = "/v1/auth/otp", "/v1/auth/otp/verify", "/v1/auth/login"
FORGOT, RESET = "/v1/auth/password/forgot", "/v1/auth/password/reset"


def reset_entry(person):
    return receive_code(person, FORGOT, email=person.email) | {"new_password": PASSWORD}


def test_five_tries_count_among_concurrent_ones_on_all_nodes_and_after_restarts():
    threads, tries = (200, 10_000) if IS_FULL_SIZE else (30, 300)
    with Cluster(3, partitions=4) as cluster:
        cluster.wait_until_fully_replicated()
        person = cluster[0].market().person()
        entry, token = receive_code(person, purpose="verify_email"), person.api.token

        def guess(number):
            client = ClusterClient([cluster[number % 3].http], token)
            return [client.call("POST", VERIFY, wrong(entry)).json["code"]
                    for _ in range(tries // threads)]

        with ThreadPoolExecutor(threads) as pool:
            codes = collections.Counter(sum(pool.map(guess, range(threads)), []))
        assert codes == {"invalid_otp": 5, "otp_locked": tries - 5}
        for member in cluster:
            member.kill()
        for member in cluster:
            member.start()
        for member in cluster:
            response = ClusterClient([member.http], token).call("POST", VERIFY, entry)
            response.expect_problem(429, "otp_locked")


def test_a_code_serves_one_request_purpose_and_session_once(market, node, buyer, seller):
    entry, other = (receive_code(buyer, purpose="verify_email") for _ in range(2))
    for response in (buyer.api.post(VERIFY, entry | {"code": other["code"]}),
                     buyer.api.post(RESET, entry | {"new_password": PASSWORD}),
                     buyer.api.post(f"{LOGIN}/code", entry), seller.api.post(VERIFY, entry),
                     buyer.log_in()[1].post(VERIFY, entry)):
        response.expect_problem(401, "invalid_otp")
    buyer.api.post(VERIFY, entry).expect(200)
    buyer.api.post(VERIFY, entry).expect_problem(401, "invalid_otp")
    assert market.visitor().get(f"/v1/users/{buyer.id}").json["verification"] == {
        "email_verified": True, "phone_verified": False}
    stored = b"".join(path.read_bytes() for path in [node.log, *node.data.rglob("*.log")])
    assert buyer.email.encode() in stored
    assert not re.search(rb"\b%b\b" % entry["code"].encode(), stored)


def test_a_guessable_password_is_refused_at_sign_up_change_and_reset(market, buyer):
    def refused_fields(response):
        errors = response.expect_problem(422, "validation_failed")["errors"]
        return [one["pointer"] for one in errors]

    entry, visitor = reset_entry(buyer), market.visitor()
    newcomer = {"email": f"new-{buyer.email}", "display_name": "Ada"}
    for weak in ("password", "P@ssw0rd", "12345678", "qwertyuiop", "iloveyou1", "Summer2024!",
                 "passwort123", "01011990", "a" * 200):
        sign_up = market.post_form("/v1/auth/signup", newcomer | {"password": weak})
        change = buyer.api.post("/v1/me/password",
                                {"current_password": PASSWORD, "new_password": weak})
        reset = visitor.post(RESET, entry | {"new_password": weak})
        assert [refused_fields(one) for one in (sign_up, change, reset)] == [
            ["/password"], ["/new_password"], ["/new_password"]], weak
    market.post_form("/v1/auth/signup", newcomer | {"password": "kq8zjw3v"}).expect(201)
    buyer.log_in()
    visitor.post(RESET, entry | {"new_password": "a bicycle for two"}).expect(204)


def test_a_second_step_survives_the_requests_of_strangers_but_no_password_change(buyer):
    buyer.api.put("/v1/me/two-steps", {"enabled": True}).expect_problem(403, "not_verified")
    confirm(buyer, "verify_email")
    confirm(buyer, "change_phone", phone=(phone := fresh_phone()))
    buyer.api.put("/v1/me/two-steps", {"enabled": True}).expect(204)
    for status in [202] * 5 + [429]:
        buyer.api.post(FORGOT, {"email": buyer.email}).expect(status)
    login = {"email": buyer.email, "password": PASSWORD}
    by_sms = receive_code(buyer, LOGIN, to=phone, channel="sms", **login)
    by_mail = receive_code(buyer, LOGIN, **login)
    assert buyer.api.post(f"{LOGIN}/code", by_sms).expect(200)["user"]["id"] == buyer.id
    buyer.api.post("/v1/me/password",
                   {"current_password": PASSWORD, "new_password": "another one"}).expect(204)
    buyer.api.post(f"{LOGIN}/code", by_mail).expect(401)


def test_a_stolen_password_changes_neither_bank_details_nor_addresses(seller):
    confirm(seller, "verify_email")
    seller.use_session(seller.log_in()[0])
    api = seller.api
    for response in (api.post(payouts.ACCOUNT), api.put("/v1/sandbox/bank", {"behaviour": "pays"}),
                     api.post(OTP, {"purpose": "change_email", "email": "thief@example.org"}),
                     api.post(OTP, {"purpose": "change_phone", "phone": fresh_phone()}),
                     api.post("/v1/me/passkey-challenge"), api.delete("/v1/me/phone")):
        response.expect_problem(403, "proof_required")
    api.post("/v1/auth/reauthenticate", {"current_password": PASSWORD}).expect(403)
    confirm(seller, "reauthenticate")
    payouts.onboard(seller)


def test_a_stolen_password_of_an_administrator_gives_no_access_to_others(start_node):
    """Also in a market whose staff need no second factor."""
    node = start_node()
    lift(node, "staff_second_factor")
    market = Market(node.http, node.admin)
    staff, buyer = market.give_role(market.person(), "administrator"), market.person()
    confirm(staff, "verify_email")
    staff.use_session(staff.log_in()[0])
    for response in (staff.api.put(f"/v1/admin/users/{buyer.id}/roles", {"roles": ["support"]}),
                     staff.api.post(f"/v1/admin/users/{buyer.id}/login-as", {}),
                     staff.api.post(f"/v1/admin/approvals/apr_{'0' * 29}/approve", {})):
        response.expect_problem(403, "proof_required")


def test_a_proof_expires_and_an_outdated_hash_is_renewed(start_node):
    with ShiftedClock() as clock:
        node = start_node({"auth.access_ms": 3_600_000}, environment=clock.environment)
        seller = Market(node.http, node.admin).seller()
        node.kill()
        clock.advance(601)
        node.restart({"auth.argon2_passes": 2})
        seller.api.post(payouts.ACCOUNT).expect_problem(403, "proof_required")
        seller.api.post("/v1/auth/reauthenticate", {"current_password": "guess"}).expect(422)
        seller.api.post("/v1/auth/reauthenticate", {"current_password": PASSWORD}).expect(204)
        seller.api.post(payouts.ACCOUNT).expect(200)
        for _ in range(2):
            seller.log_in()
        assert any(b"$argon2id$v=19$m=8,t=2," in one.read_bytes()
                   for one in node.data.rglob("*.log"))


def test_a_new_address_warns_the_old_one_and_holds_payouts(market, seller, buyer):
    payouts.onboard(seller)
    old, mailbox, reset = seller.email, Mailbox(market, seller.email), reset_entry(seller)
    seller.api.put("/v1/me/notification-preferences", {"channels": {"account": []}}).expect(200)
    taken = receive_code(seller, purpose="change_email", email=buyer.email)
    seller.api.post(VERIFY, taken).expect_problem(409, "already_exists")
    seller.email = confirm(seller, "change_email", email="new-" + old)["email"]
    mailbox.take("contact.removed")
    seller.log_in()
    seller.api.post(LOGIN, {"email": old, "password": PASSWORD}).expect(401)
    seller.api.post(RESET, reset).expect_problem(401, "invalid_otp")
    payouts.earn(seller, buyer)
    due = wait_until(lambda: seller.api.get("/v1/me/seller/balance").json["next_payout_at"],
                     "a payout is scheduled")
    assert due > time.strftime("%FT%T", time.gmtime(time.time() + 86_000))
    Person(market, email=old)


def test_one_account_gets_a_phone_that_several_verify_at_once(market):
    phone, people = fresh_phone(), [market.person() for _ in range(5)]
    entries = [receive_code(one, purpose="change_phone", phone=phone) for one in people]
    with ThreadPoolExecutor(5) as pool:
        statuses = pool.map(lambda one, entry: one.api.post(VERIFY, entry).status, people, entries)
    assert sorted(statuses) == [200, 409, 409, 409, 409]


def test_a_deletion_frees_the_phone(start_node):
    node = start_node({"accounts.deletion_grace_ms": 0}, clock=ShiftedClock())
    market, phone = Market(node.http, node.admin), fresh_phone()
    person = market.person()
    confirm(person, "change_phone", phone=phone)
    person.api.delete("/v1/me").expect(202)
    wait_until_erased(market, person.id)
    assert Mailbox(market, phone).seen == []
    confirm(market.person(), "change_phone", phone=phone)


def test_a_reset_removes_what_an_intruder_has_added(market, seller):
    hook = {"url": "https://localhost/thief", "types": ["order.*"]}
    endpoint = seller.api.post_with_key("/v1/webhook-endpoints", hook).expect(201)["id"]
    key = seller.api.post_with_key("/v1/api-keys", {"name": "Mine", "scopes": ["listings:read"]})
    intruders = [Client(market.http, token) for token in (key.json["secret"], seller.api.token)]
    confirm(seller, "change_phone", phone=fresh_phone())

    def statuses():
        return [one.get("/v1/me/listings").status for one in intruders]

    assert statuses() == [200, 200]
    market.visitor().post(RESET, reset_entry(seller)).expect(204)
    payouts.wait_for(statuses, [401, 401])
    seller.use_session(seller.log_in()[0])
    assert seller.me()["verification"] == {"email_verified": True, "phone_verified": False}
    payouts.wait_for(lambda: seller.api.get(f"/v1/webhook-endpoints/{endpoint}").json[
        "disabled_reason"], "password_reset")


def test_a_reset_makes_the_other_reset_codes_invalid(market, buyer):
    earlier, used, later = (reset_entry(buyer) for _ in range(3))
    market.visitor().post(RESET, used).expect(204)
    for entry in (earlier, later):
        market.visitor().post(RESET, entry).expect_problem(401, "invalid_otp")
    market.visitor().post(RESET, reset_entry(buyer)).expect(204)


def test_an_endpoint_that_is_enabled_during_a_reset_ends_up_disabled(market, seller):
    path, hook = "/v1/webhook-endpoints", {"url": "https://localhost/thief", "types": ["order.*"]}
    path += "/" + seller.api.post_with_key(path, hook).expect(201)["id"]

    def insist(api):
        wait_until(lambda: api.post(f"{path}/enable").status == 401, "the session ends", pause=0)

    entry = reset_entry(seller)
    with ThreadPoolExecutor(8) as pool:
        running = pool.map(insist, [Client(market.http, seller.api.token) for _ in range(8)])
        market.visitor().post(RESET, entry).expect(204)
        list(running)
    owner = seller.log_in()[1]
    payouts.wait_for(lambda: owner.get(path).json["status"], "disabled")


def test_a_reset_does_not_reveal_whether_an_account_exists(market, figure):
    def probe(email):
        api, started = market.visitor(), time.monotonic()
        sent = api.post(FORGOT, {"email": email})
        seconds = time.monotonic() - started
        entry = {"otp_id": sent.json["otp_id"], "code": "wrong", "new_password": PASSWORD}
        return seconds, (len(sent.body), *(api.post(RESET, entry).json["detail"] for _ in range(6)))

    known = [market.person().email for _ in range(2000 if IS_FULL_SIZE else 15)]
    with ThreadPoolExecutor(4) as pool:
        seconds, responses = zip(*pool.map(probe, [
            email for one in known for email in (one, "x" + one[1:])]))
    assert len(set(responses)) == 1
    assert Mailbox(market, "x" + known[0][1:]).seen == []
    ratio = statistics.median(seconds[::2]) / statistics.median(seconds[1::2])
    figure(f"a reset takes {ratio:.3f} times as long for a known address as for an unknown one")
    assert 0.9 < ratio < 1.1


def test_a_wrong_password_takes_as_long_as_an_unknown_address(start_node, figure):
    node = start_node({"auth.argon2_memory_bytes": "19MiB", "auth.argon2_passes": 2})
    person, seconds = Market(node.http).person(), []
    for email in [person.email, "unknown@example.org"] * (2000 if IS_FULL_SIZE else 15):
        started = time.monotonic()
        person.api.post(LOGIN, {"email": email, "password": "guess"}).expect(401)
        seconds.append(time.monotonic() - started)
    ratio = statistics.median(seconds[::2]) / statistics.median(seconds[1::2])
    figure(f"a refused sign-in takes {ratio:.3f} times as long for a known address")
    assert abs(ratio - 1) < (0.1 if IS_FULL_SIZE else 0.6)


def test_codes_are_limited_by_country_prefix_account_cluster_and_client(start_node):
    node = start_node({"sms.prefixes": "+49", "otp.sms_prefix_per_day": 2, "otp.sms_per_day": 7,
                       "otp.account_per_day": 4, "otp.client_per_h": 20})
    market = Market(node.http, node.admin)

    def count_sent(phones):
        api = market.person().api
        return [api.post(OTP, {"purpose": "change_phone", "phone": phone}).status
                for phone in phones].count(202)

    assert count_sent(["+881612345678", "015112345678"]) == 0
    assert count_sent(f"+491500000{n}" for n in range(4)) == 2
    assert count_sent(f"+4916{n}00000" for n in range(6)) == 4
    assert count_sent(f"+49{n:04}0000" for n in range(10_000 if IS_FULL_SIZE else 10)) == 1
    market.visitor().post(FORGOT, {"email": "a@example.org"}).expect_problem(429, "rate_limited")
    payouts.wait_for(lambda: len(market.operator().get_all("/sandbox/outbox/sms")), 7)
