"""What a stolen password or session of a member of staff can do."""

import re

import pytest
from accounts.test_passkeys import Passkey
from harness.backups import SECRET, Backups
from harness.client import Client
from harness.codes import Mailbox, add_app, app_code, confirm, receive_code, with_password
from harness.node import run_program
from harness.safeguards import lift
from harness.story import PASSWORD, Market

OPTIONS = {"admin.moves_money": False}
HAS_SHIFTED_CLOCK = True
NEEDS_FACTOR = 403, "second_factor_required"
PROVE = "/v1/auth/second-factor/code"
PAGE = {"page": "imprint", "text": {"en": "Us"}, "requires_consent": False}
COUPON = {"code": "ALLFREE", "percent_off": 100}
KEY = {"name": "Stock", "scopes": ["listings:read"]}
REWORDED = [{"code": "en", "name": "English", "synonyms": None,
             "texts": {"mail.code.sign_in.text": "Go to evil.example"}}]


@pytest.fixture
def admin(market, clock):
    """An administrator whose session has just proved an app."""
    person = market.person("Olivia")
    person.key, person.recovery_codes = add_app(person, clock.now())
    market.operator().put(f"/admin/users/{person.id}/roles",
                          {"roles": ["administrator"]}).expect(200)
    return person


def save(api, **members):
    current = api.get("/v1/market")
    return api.put("/v1/admin/market", current.json | members, if_match=current.etag)


def pass_time(clock, person, seconds):
    clock.advance(seconds)
    body = {"refresh_token": person.session["refresh_token"]}
    person.use_session(person.market.visitor().post("/v1/auth/refresh", body).expect(200))


def test_invited_staff_enrol_in_the_session_that_accepted(market, admin, clock):
    person = market.person()
    body = {"email": person.email, "role": "support"}
    url = admin.api.post("/v1/admin/staff-invitations", body).expect(201)["url"]
    person.api.post("/v1/staff-invitations/accept", {"token": url.partition("#")[2]}).expect(204)
    person.api.get("/v1/admin/users").expect_problem(*NEEDS_FACTOR)
    add_app(person, clock.now())
    person.api.get("/v1/admin/users").expect(200)


def test_the_password_alone_opens_no_route_for_staff(start_node, document):
    node = start_node()
    thief = with_password(Market(node.http, node.admin).staff("administrator"))
    operations = [one for one in document.operations if "x-role" in one.row]
    assert len(operations) > 50
    for one in operations:
        path = re.sub(r"{\w+}", "1", one.pattern)
        thief.call(one.method, path).expect_problem(*NEEDS_FACTOR)
    thief.get("/v1/orders?role=buyer").expect(200)


def test_the_password_and_the_mailbox_do_not_change_the_factor(market, admin):
    passkey = Passkey(admin)
    admin.api = with_password(admin)
    confirm(admin, "verify_email")
    for refused in (admin.api.post("/v1/me/passkey-challenge"),
                    admin.api.post("/v1/me/authenticator-key"),
                    admin.api.delete("/v1/me/authenticator"),
                    admin.api.delete(f"/v1/me/passkeys/{passkey.id}"),
                    admin.api.post_with_key("/v1/api-keys", KEY),
                    admin.api.post("/v1/me/password", {"current_password": PASSWORD,
                                                       "new_password": "a tandem for three"})):
        refused.expect_problem(*NEEDS_FACTOR)

    entry = receive_code(admin, "/v1/auth/password/forgot", email=admin.email)
    market.visitor().post("/v1/auth/password/reset",
                          entry | {"new_password": "a tandem for three"}).expect(204)
    admin.api = with_password(admin, "a tandem for three")
    admin.api.post("/v1/me/authenticator-key").expect_problem(*NEEDS_FACTOR)
    signed = passkey.sign()
    del signed["user_handle"]
    admin.api.post("/v1/auth/second-factor/passkey", signed).expect(204)
    admin.api.post("/v1/auth/second-factor/passkey", signed).expect_problem(403, "forbidden")
    admin.api.delete("/v1/me/authenticator").expect(204)
    admin.api.delete(f"/v1/me/passkeys/{passkey.id}").expect_problem(403, "last_second_factor")


def test_the_password_alone_does_not_end_the_session_with_the_factor(admin):
    [own] = admin.api.get("/v1/auth/sessions").expect(200)["data"]
    for _ in range(20):
        thief = with_password(admin)
    thief.delete(f"/v1/auth/sessions/{own['id']}").expect_problem(*NEEDS_FACTOR)
    sessions = admin.api.get("/v1/auth/sessions").expect(200)["data"]
    assert len(sessions) == 20 and sessions[-1]["id"] == own["id"]
    admin.api.delete(f"/v1/auth/sessions/{sessions[0]['id']}").expect(204)


def test_a_code_works_once_and_guessing_is_stopped(admin, clock):
    for code in app_code(admin.key, clock.now() + 30), admin.recovery_codes[0]:
        api = with_password(admin)
        api.post(PROVE, {"code": code}).expect(204)
        api.get("/v1/admin/users").expect(200)
        with_password(admin).post(PROVE, {"code": code}).expect_problem(401, "invalid_otp")
    mailbox = Mailbox(admin.market, admin.email)
    for _ in range(4):
        api.post(PROVE, {"code": "123 45"}).expect_problem(401, "invalid_otp")
    api.post(PROVE, {"code": app_code(admin.key, clock.now())}).expect_problem(429, "otp_locked")
    mailbox.take("user.second_factor_guessed")
    api.post(PROVE, {"code": admin.recovery_codes[1]}).expect(204)
    assert api.get("/v1/me/sign-in").json["recovery_codes_left"] == 8


def test_a_proof_lasts_ten_minutes_and_a_role_twelve_hours(admin, clock, document):
    pass_time(clock, admin, 11 * 60)
    admin.api.get("/v1/admin/users").expect(200)
    exports = ["tax-report/export?year=2026", "exports/people", "journal.csv", "journal.hledger",
               "invoices.csv?month=2026-01", f"users/{admin.id}/statement.csv?month=2026-01"]
    for refused in (save(admin.api, name="Mine"),
                    admin.api.post("/v1/admin/market/revisions/0/restore", if_match='"v0"'),
                    admin.api.post_with_key("/v1/admin/legal", PAGE),
                    admin.api.post("/v1/admin/coupons", COUPON),
                    *(admin.api.get(f"/v1/admin/{one}") for one in exports)):
        refused.expect_problem(*NEEDS_FACTOR)
    pass_time(clock, admin, 12 * 3600 - 11 * 60)
    admin.api.get("/v1/admin/users").expect_problem(*NEEDS_FACTOR)


def test_only_a_link_lets_staff_add_their_first_factor(node, market, admin, clock):
    news = Mailbox(market, admin.email)
    person = market.give_role(market.person("Sunny"), "support")
    person.api.post("/v1/me/authenticator-key").expect_problem(*NEEDS_FACTOR)
    status, printed, _ = run_program("ctl", "reset-second-factor", person.email,
                                     "--admin", node.admin)
    assert status == 0
    link = {"token": printed.strip().partition("/account/second-factor#")[2]}
    admin.api.post("/v1/auth/second-factor/link", link).expect_problem(410, "gone")
    person.api = with_password(person)
    person.api.post("/v1/auth/second-factor/link", link).expect(204)
    thief = with_password(person)
    thief.post("/v1/auth/second-factor/link", link).expect_problem(410, "gone")
    thief.post("/v1/me/authenticator-key").expect_problem(*NEEDS_FACTOR)
    thief.post_with_key("/v1/api-keys", KEY).expect_problem(*NEEDS_FACTOR)
    add_app(person, clock.now())
    person.api.get("/v1/admin/users").expect(200)
    assert "Sunny" in news.take("staff.second_factor_reset")["subject"]


def test_nobody_makes_a_coupon_of_the_market_while_money_takes_two_people(market, admin):
    admin.api.post("/v1/admin/coupons", COUPON).expect_problem(403, "forbidden")
    market.operator().post("/admin/coupons", COUPON).expect_problem(403, "forbidden")


def test_all_administrators_learn_of_changes_and_of_the_end_of_the_safeguards(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    api = market.staff("administrator", "Olivia").api
    changes = {"legal_page_published": lambda: api.post_with_key("/v1/admin/legal", PAGE),
               "coupon_changed": lambda: api.post("/v1/admin/coupons", COUPON),
               "data_exported": lambda: api.get("/v1/admin/journal.csv"),
               "settings_changed": lambda: save(api, safeguards={"on": False})}
    for event, change in changes.items():
        colleague = market.staff("administrator")
        silence = {"channels": {"support": [], "account": []}}
        colleague.api.put("/v1/me/notification-preferences", silence).expect(200)
        news = Mailbox(market, colleague.email)
        assert change().status in (200, 201)
        mail = news.take(f"staff.{event}")
        assert "Olivia" in mail["subject"]
    assert "Changed: safeguards." in mail["text"]


def test_only_the_holder_of_a_factor_requires_it_and_a_null_keeps_that(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    owner = market.give_role(market.person(), "administrator")
    lift(node, "staff_second_factor")
    save(owner.api, safeguards={"on": True}).expect_problem(*NEEDS_FACTOR)
    add_app(owner)
    save(owner.api, safeguards={"on": True}).expect(200)
    kept = save(owner.api, name="Mine", safeguards=None).expect(200)["safeguards"]
    assert kept["on"] and kept["staff_second_factor"]


def test_nobody_rewords_the_mails_with_codes(admin):
    [error] = save(admin.api, languages=REWORDED).expect_problem(422, "validation_failed")["errors"]
    assert error["pointer"] == "/languages/0/texts/mail.code.sign_in.text"


def test_no_token_from_before_a_restore_opens_a_later_session(start_node, tmp_path):
    backups = Backups(tmp_path)
    node = start_node({"backup.secret": SECRET, "cluster.partitions": 1})
    market = Market(node.http, node.admin)
    owner = market.staff("administrator")
    backups.create(node)
    key = owner.api.post_with_key("/v1/api-keys", KEY).expect(201)["secret"]
    login = {"email": owner.email, "password": PASSWORD}
    lost = market.visitor().post("/v1/auth/login", login).expect(200)

    with backups.restore() as restored:
        owner.market = Market(restored.http, restored.admin)
        visitor = owner.market.visitor()
        later = [with_password(owner), with_password(owner)]  # they get the two lost numbers
        Client(restored.http, key).get("/v1/admin/users").expect_problem(401, "session_revoked")
        visitor.post("/v1/auth/refresh", {"refresh_token": lost["refresh_token"]}).expect(401)

        earlier = {"refresh_token": owner.session["refresh_token"]}
        visitor.post("/v1/auth/refresh", earlier).expect_problem(401, "session_revoked")
        assert len(later[1].get("/v1/auth/sessions").expect(200)["data"]) == 2
        assert owner.email in run_program("ctl", "restore", "--confirm",
                                          "--admin", restored.admin)[1]
