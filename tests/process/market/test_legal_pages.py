"""Revisions of the legal pages, and consent to them."""

from harness.market import change_market
from harness.story import Market


def test_revisions_stay_readable_and_consents_name_them(market, buyer):
    admin, visitor = market.staff("administrator"), market.visitor()

    def publish(person, text, requires_consent):
        return person.api.post("/v1/admin/legal", key=text, body={
            "page": "terms", "text": {"en": text}, "requires_consent": requires_consent})

    def accept(revision):
        return buyer.api.post("/v1/me/consents", {"page": "terms", "revision": revision})

    visitor.get("/v1/legal/terms").expect(404)
    accept(1).expect(422)
    publish(market.staff("moderator"), "Mine", True).expect(403)
    assert publish(admin, "Be knid", True).expect(201) == publish(admin, "Be knid", True).json
    [first] = accept(1).expect(200)["data"]
    assert publish(admin, "Be kind", False).expect(201)["required_revision"] == 1
    assert publish(admin, "Be fair", True).expect(201)["required_revision"] == 3
    assert visitor.get("/v1/legal/terms").json["text"]["en"] == "Be fair"
    assert visitor.get("/v1/legal/terms?revision=1").json["text"]["en"] == "Be knid"
    visitor.get("/v1/legal/terms?revision=4").expect(404)
    accept(3).expect(200)
    old, new = buyer.api.get("/v1/me/consents").expect(200)["data"]
    assert (old, new["revision"]) == (first, 3)


def test_a_page_may_be_in_any_language_of_the_market(start_node):
    node = start_node()
    change_market(node, languages=[{"code": "it", "name": "Italiano"},
                                   {"code": "fr", "name": "Français"}])
    market = Market(node.http, node.admin)
    admin = market.staff("administrator")

    def publish(**text):
        return admin.api.post_with_key("/v1/admin/legal", {
            "page": "terms", "text": text, "requires_consent": False})

    others = {"fr": "Soyez juste", "it": "Sii leale"}
    publish(others=others).expect(201)
    assert market.visitor().get("/v1/legal/terms").expect(200)["text"] == {
        "en": "Sii leale", "de": None, "others": others}
    assert publish(others={"fr": "Soyez juste"}).expect(201)["text"]["en"] == "Soyez juste"
    assert publish(en="Be fair", others=others).expect(201)["text"]["en"] == "Be fair"
    for wrong in {}, {"fi": "Ole reilu"}, {"en": "Be fair"}:
        publish(others=wrong).expect(422)
