"""The proof of work, throwaway mail domains, and the mail that verifies a new address."""

import uuid

import pytest
from harness import books
from harness.cluster import Cluster
from harness.market import change_market, setup_link
from harness.proof_of_work import header_of, prove_work, solve
from harness.story import PASSWORD, Market, RetryingMarket
from harness.visitors import link_in, mail_of_type, mails_to, notice_about

OPTIONS = {"cluster.partitions": 1, "http.trusted_proxies": "127.0.0.1"}
HAS_SHIFTED_CLOCK = True
DOMAINS = "/v1/admin/throwaway-domains"
TICKET = {"email": "vera@example.org", "subject": "Locked out", "text": "My phone is gone."}


def guard(node, forms_per_hour=1000, on=True):
    change_market(node, duties={"notices": {"on": True}},
                  safeguards={"on": on, "forms_per_hour": forms_per_hour})


def sign_up(market, headers=None, key=None, **fields):
    body = {"email": f"{uuid.uuid4().hex}@example.org", "password": PASSWORD, "display_name": "Ada"}
    return market.visitor().post("/v1/auth/signup", body | fields, headers=headers,
                                 key=key or uuid.uuid4().hex)


def reason_of(response):
    return response.expect_problem(403, "work_required")["meta"]["reason"]


def test_forms_need_work_beyond_the_rate_of_an_address_or_of_the_market(node, market, clock):
    def at(number):
        return {"X-Forwarded-For": f"192.0.2.{number}"}

    guard(node)
    notice = notice_about(market.seller().sell(), "vera@example.org")
    clock.advance(3601)
    guard(node, 3)
    for _ in range(2):
        sign_up(market, at(1), key="retried", email="first@example.org").expect(201)
    for _ in range(3):
        assert reason_of(sign_up(market, at(1), key="retried")) == "missing"
    forms = [("/v1/visitor/tickets", TICKET), ("/v1/notices", notice)]
    for number, form in enumerate(forms, 2):
        market.visitor().post_with_key(*form, headers=at(number)).expect(201, 204)
    for number, form in enumerate(forms, 4):
        assert reason_of(market.visitor().post_with_key(*form, headers=at(number))) == "missing"
    clock.advance(3601)
    sign_up(market, at(1)).expect(201)
    guard(node, 0, on=False)
    sign_up(market, at(1)).expect(201)


def test_a_wrong_eased_or_expired_solution_is_refused(node, market, clock):
    guard(node, 0)
    first, second = (market.visitor().get("/v1/challenge").expect(200) for _ in range(2))
    solved = solve(first)
    eased = solve(second | {"parameters": second["parameters"] | {"cost": 1}})
    for wrong in ({}, eased, solved | {"challenge": second},
                  solved | {"challenge": first | {"signature": "AAAA"}},
                  solved | {"solution": solved["solution"] | {"counter": 2**31}}):
        assert reason_of(sign_up(market, header_of(wrong))) == "invalid"
    assert reason_of(sign_up(market, {"Altcha": "?"})) == "invalid"
    market.visitor().post_with_key("/v1/visitor/tickets", TICKET,
                                   headers=header_of(solved)).expect(204)
    assert reason_of(sign_up(market, header_of(solved))) == "used"
    clock.advance(601)
    assert reason_of(sign_up(market, header_of(solved))) == "invalid"


def test_a_solution_is_valid_once_in_the_cluster_but_its_request_can_be_retried():
    with Cluster(3, partitions=2) as cluster:
        cluster.wait_until_fully_replicated()
        markets = [RetryingMarket(one.http) for one in cluster.members]
        work = prove_work(markets[-1].visitor())
        accounts = {sign_up(one, work, "key", email="ada@example.org").expect(201)["user"]["id"]
                    for one in markets}
        assert len(accounts) == 1
        for one in markets:
            assert reason_of(sign_up(one, work)) == reason_of(sign_up(one, work, "key")) == "used"


def test_the_setup_link_exempts_its_holder_until_there_is_an_owner(start_node):
    node = start_node({"cluster.partitions": 1})
    market = Market(node.http, node.admin)
    token = setup_link(node).split("#")[1]
    guard(node, 0)
    sign_up(market, display_name="Support").expect_problem(422, "name_reserved")
    api = market.visitor()
    session = sign_up(market, display_name="Support", invitation=token).expect(201)
    api.token = session["access_token"]
    api.post("/v1/market/owner", {"token": token}).expect(204)
    assert reason_of(sign_up(market, invitation=token)) == "missing"


@pytest.fixture
def owner(node, market):
    guard(node)
    return market.staff("administrator").api


def test_no_account_takes_an_address_at_a_throwaway_domain(node, market, owner):
    file = "".join(f"trash{n}.example\n" for n in range(10_000)) + "free.mail.example"
    assert owner.put(DOMAINS, file.encode()).expect(200) == {"count": 10_001}
    assert owner.get(DOMAINS).expect(200) == {"count": 10_001}
    for domain in "trash0.example", "a.b.TRASH9999.example", "free.mail.example":
        sign_up(market, email=f"ada@{domain}").expect_problem(422, "email_domain_refused")
    for domain in "trash0.example.org", "mail.example", "carefree.mail.example":
        sign_up(market, email=f"ada@{domain}").expect(201)
    for purpose in "sign_up", "change_email":
        body = {"purpose": purpose, "email": "ada@trash1.example"}
        market.person().api.post("/v1/auth/otp", body).expect_problem(422, "email_domain_refused")
    books.verify(node.admin)
    owner.delete(DOMAINS).expect(204)
    assert owner.get(DOMAINS).expect(200) == {"count": 0}
    sign_up(market, email="ada@trash2.example").expect(201)


def test_the_list_is_read_as_people_save_it_and_a_wrong_one_changes_nothing(owner):
    for file in ('Domain;\r\n"a.example";\r\n\r\nB.example;\r\nb.example'.encode("utf-16"),
                 "# für c.example\n@a.example # new\n*.b.example".encode("cp1252"),
                 b'["a.example", "b.example"]'):
        assert owner.put(DOMAINS, file).expect(200) == {"count": 2}
    refusal = owner.put(DOMAINS, b"a.example\nada@b.example").expect(422)
    assert refusal["meta"]["line"] == 2
    owner.put(DOMAINS, b"").expect(422)
    owner.put(DOMAINS, b"a.example\n" * 60_000).expect(413)
    assert owner.get(DOMAINS).expect(200) == {"count": 2}


def test_the_mailed_link_verifies_only_its_account_and_expires(node, market, clock):
    def open_link(person, api):
        link = link_in(mail_of_type(market, person.email, "contact.verify"))
        return api.post("/v1/auth/verify-email", {"secret": link.split("#")[1]})

    guard(node)
    for _ in range(2):
        sign_up(market, key="twice", email="twice@example.org").expect(201)
    ada, late = market.person(), market.person()
    open_link(ada, market.visitor()).expect(401)
    open_link(ada, late.api).expect(403)
    for _ in range(2):
        open_link(ada, ada.api).expect(204)
    assert ada.me()["verification"]["email_verified"]
    assert len(mails_to(market, "twice@example.org")) == 1
    secret = link_in(mail_of_type(market, late.email, "contact.verify")).split("#")[1]
    clock.advance(31 * 86_400)
    late.log_in()[1].post("/v1/auth/verify-email", {"secret": secret}).expect(403)


def test_the_mail_about_a_question_names_its_origin(node, market):
    guard(node)
    seller = market.seller()
    market.person().api.post_with_key(f"/v1/listings/{seller.sell()['id']}/questions",
                                      {"text": "Does it have a bell?"}).expect(201)
    mail = mail_of_type(market, seller.email, "question.approved")
    assert "From a member, not from Resale Hub. We never ask" in mail["text"]
