"""The export of an account, and its deletion down to the last byte on the disk."""

import json
import secrets
import shutil

from harness import books, pictures
from harness.advertising import send_file
from harness.cluster import Cluster
from harness.codes import Mailbox
from harness.erasure import PROMPT_DELETION, Canaries, export, wait_until_erased
from harness.market import change_market
from harness.node import run_program
from harness.safeguards import lift
from harness.shims import ShiftedClock
from harness.story import PASSWORD, Market, Person, euros
from harness.waiting import wait_until


def join(market):
    canary = Canaries()
    person = Person(market, canary("first name"), canary("e-mail") + "@example.org")
    person.canary = canary
    person.open_seller_account()
    return person


def choose_rare_time_zone(person):
    """A zone cannot be random, so this is a long name that nothing else contains."""
    zone = "America/Argentina/ComodRivadavia"
    person.canary["time zone"] = zone.encode()
    person.api.patch("/v1/me", {"time_zone": zone}).expect(200)


def address_of(person):
    fields = ("name", "line1", "city", "region", "phone")
    # Only two thirds of this canary fit, so it has more kinds of characters, which repeat less.
    person.canary.setdefault("post_number", secrets.token_urlsafe(22).encode())
    return {field: person.canary(field) for field in fields} | {
        "post_number": person.canary("post_number")[:20], "postal_code": "20095", "country": "DE"}


def use_account(person):
    api, canary = person.api, person.canary
    api.patch("/v1/me", {"display_name": canary("second name")}).expect(200)
    api.put(f"/v1/me/addresses/{canary('address id')}", address_of(person)).expect(201)
    api.post("/v1/auth/login", {"email": person.email, "password": PASSWORD},
             headers={"User-Agent": canary("browser")}).expect(200)
    person.market.post_form("/v1/auth/signup", {"email": person.email, "password": PASSWORD,
                                                "display_name": person.name}, api).expect(409)
    api.post("/v1/devices", {"endpoint": f"https://127.0.0.1/{canary('device')}",
                             "keys": {"p256dh": "B" * 87, "auth": "A" * 22}}).expect(201)
    api.post("/v1/me/saved-searches", {"q": canary("search")}).expect(201)
    for path, body in {
        "api-keys": {"name": canary("key"), "scopes": ["orders:read"]},
        "webhook-endpoints": {"url": f"http://localhost/{canary('webhook')}",
                              "types": ["user.*", "listing.*"]},
        "support-tickets": {"subject": canary("subject"), "text": canary("ticket")},
    }.items():
        api.post_with_key(f"/v1/{path}", body).expect(201)
    send_file(person, "title,description,category,condition,price,quantity\n"
                      f"{canary('imported title')},{canary('import')},bikes,good,5,1").expect(201)
    person.edit(person.sell(title=canary("title")), title=canary("second title"))
    person.sell(category="books", fields={"author": canary("text field")})


def use_closed_market(person):
    market, api = person.market, person.api
    change_market(market, membership={"on": True, "list": "approved"})
    api.post("/v1/membership/request", {"note": person.canary("request")}).expect(200)
    roles = f"/admin/users/{person.id}/roles"
    market.operator().put(roles, {"roles": ["moderator"]}).expect(200)
    lift(market, "staff_second_factor")
    terms = {"label": person.canary("invitation"), "uses_max": 1, "days": 1}
    api.post_with_key("/v1/admin/member-invitations", terms).expect(201)
    market.operator().put(roles, {"roles": []}).expect(200)
    change_market(market, membership={"on": False})


def sell_with_picture(seller):
    photograph = pictures.photograph(seller.id, size=(160, 120), grain=4)
    picture = pictures.upload(seller, pictures.encode(photograph))
    seller.canary["picture"] = pictures.download(seller.api, picture)[2000:2030]
    seller.canary["webp"] = pictures.download(seller.api, picture, accept="image/webp")[2000:2030]
    return seller.sell(description=seller.canary("description"), images=[picture["id"]], quantity=5,
                       location={"place": seller.canary("place")},
                       shipping_options=[{"method": "standard", "price": euros(500)}])


def talk(buyer, seller, listing):
    question = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/questions",
                                       {"text": buyer.canary("question")}).expect(201)
    seller.api.post(f"/v1/questions/{question['id']}/answer",
                    {"text": seller.canary("answer")}).expect(200)
    room = buyer.open_room(listing)
    buyer.send_message(room, buyer.canary("message as buyer"))
    message = seller.send_message(room, seller.canary("message as seller"))
    buyer.api.post("/v1/reports", {"target_id": room["id"], "item": message["seq"],
                                   "reason": "fraud", "note": buyer.canary("report")}).expect(204)
    return room


def trade_and_quarrel(buyer, seller, listing):
    """Returns the path of an order that ends with a full refund."""
    checkout = buyer.check_out(listing)
    buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": address_of(buyer)}).expect(200)
    order = f"/v1/orders/{seller.ship(buyer.pay(checkout))['id']}"
    buyer.api.post(f"{order}/confirm-receipt").expect(200)
    for one, side in ((buyer, "buyer"), (seller, "seller")):
        one.api.post_with_key(f"{order}/reviews",
                              {"rating": 2, "text": one.canary(f"review as {side}")}).expect(201)
    seller.edit(listing, description=seller.canary("later description"))  # keeps the sold one
    photo = pictures.upload(buyer, pictures.encode(pictures.photograph(order, (160, 120), 4)))
    buyer.canary["evidence"] = pictures.download(buyer.api, photo)[2000:2030]
    buyer.canary["other webp"] = pictures.download(buyer.api, photo, 160, "image/webp")[2000:2030]
    buyer.api.post(f"{order}/request-return",
                   {"reason": buyer.canary("return"), "photos": [photo["id"]]}).expect(200)
    seller.api.post(f"{order}/reject-return", {"reason": seller.canary("rejection")}).expect(200)
    dispute = buyer.api.post_with_key(f"{order}/disputes", {
        "reason": "damaged", "description": buyer.canary("claim")}).expect(201)["id"]
    seller.api.post(f"/v1/disputes/{dispute}/messages",
                    {"text": seller.canary("statement")}).expect(200)
    buyer.api.post(f"/v1/disputes/{dispute}/escalate").expect(200)
    buyer.market.operator().post_with_key(f"/admin/disputes/{dispute}/resolve",
                                          {"outcome": "refund_full", "final": True}).expect(200)
    return order


def purge(cluster):
    status, printed, errors = run_program("ctl", "purge", "--dir", cluster.dir, seconds=60)
    assert (status, printed.count("is purged")) == (0, 3), errors


def test_no_file_of_any_node_has_a_canary_after_a_deletion_and_a_purge(figure):
    small_buffers = {"storage.log_write_buffer_bytes": 65_536}  # so that files are recycled
    short_pause = {"limits.request_deadline_ms": 4000}  # an erasure waits this long
    with Cluster(3, PROMPT_DELETION | short_pause | small_buffers, partitions=4) as cluster:
        cluster.wait_until_fully_replicated()
        leaving, staying = join(cluster[0].market()), join(cluster[1].market())
        choose_rare_time_zone(leaving)
        for buyer, seller in ((staying, leaving), (leaving, staying)):
            use_account(seller)
            listing = sell_with_picture(seller)
            room = talk(buyer, seller, listing)
            order = trade_and_quarrel(buyer, seller, listing)
            if seller is leaving:
                purchase = order
        use_closed_market(leaving)
        books.verify(cluster[0].admin)
        canary = leaving.canary

        files = export(leaving)
        assert all(json.loads(content) for name, content in files.items() if name.endswith(".json"))
        # The export has each picture once, as JPEG, and the nodes store only WebP.
        stored = set(canary) - {"picture", "evidence"}
        assert canary.found_in(files.values()) == set(canary) - {"webp", "other webp"}
        assert staying.canary.found_in(files.values()) == set()
        assert not any(b"argon2" in content for content in files.values())

        # The search sees every canary in compressed log entries and in compressed table files.
        for member in cluster.members:
            assert canary.found_in_files(member.data, "log/*") == stored
        purge(cluster)
        for member in cluster.members:
            assert canary.found_in_files(member.data, "state/*.sst") == stored
        for _ in range(50):
            leaving.send_message(room, canary("late message") + Canaries()("filler") * 100)

        leaving.api.delete("/v1/me").expect(202)
        wait_until(lambda: leaving.api.get("/v1/me").status == 401, "the account is closed")
        cluster[2].kill()
        wait_until_erased(staying.market, leaving.id)
        cluster[2].start()
        cluster.wait_until_fully_replicated()
        books.verify(cluster[2].admin)
        assert canary.found_in_files(cluster[2].data) == stored | {"late message"}
        purge(cluster)
        assert canary.found_in_files(cluster.folder) == set()  # data directories and log lines
        figure(f"{len(stored) + 1} canaries on each of 3 nodes, and 0 after deletion and purge")

        exported = staying.canary.found_in(export(staying).values())
        assert exported == set(staying.canary) - {"webp", "other webp"}
        assert staying.api.get(order).expect(200)["buyer"] == {"id": leaving.id, "display_name": ""}
        assert staying.api.get(f"{purchase}/items").expect(200)["data"] == []
        assert {one["text"] for one in staying.messages(room)} == {
            "", staying.canary("message as seller")}
        assert Person(staying.market, "Again", leaving.email).id != leaving.id


def test_a_deletion_is_refused_while_money_is_open_and_can_be_cancelled(seller, buyer):
    listing = seller.sell(quantity=2)
    [order] = buyer.buy(listing)["order_ids"]
    assert buyer.api.delete("/v1/me").expect_problem(409, "money_open")["meta"]["ids"] == [order]
    wait_until(lambda: seller.orders("seller"), "the seller has the sale")
    seller.api.delete("/v1/me").expect_problem(409, "money_open")
    buyer.api.post(f"/v1/orders/{order}/cancel").expect(200)
    wait_until(lambda: seller.api.delete("/v1/me").status == 202, "the earning is reversed")
    assert seller.api.get("/v1/me/deletion").expect(200)["status"] == "scheduled"
    wait_until(lambda: buyer.get_listing(listing)["status"] == "paused", "the listing is paused")
    assert seller.api.post("/v1/me/deletion/cancel").expect(200)["status"] == "none"
    wait_until(lambda: buyer.get_listing(listing)["status"] == "published", "it is on sale again")


def test_erasures_are_applied_again_after_a_restore_and_purged_unasked(start_node, tmp_path):
    node = start_node(PROMPT_DELETION | {"cluster.partitions": 4, "storage.purge_interval_ms": 500},
                      clock=ShiftedClock())
    market = Market(node.http, node.admin)
    person = join(market)
    node.stop()
    shutil.copytree(node.data, tmp_path / "backup")
    node.restart()
    person.log_in()[1].delete("/v1/me").expect(202)
    erasures = wait_until(lambda: market.operator().get_all("/admin/erasures"), "it is listed")

    node.stop()
    shutil.rmtree(node.data)
    shutil.copytree(tmp_path / "backup", node.data)
    assert person.canary.found_in_files(node.data) == set(person.canary)
    node.restart()
    for one in erasures:
        market.operator().post("/admin/erasures", {"user_id": one["user_id"]}).expect(202)
    wait_until_erased(market, person.id)
    wait_until(lambda: not person.canary.found_in_files(node.data), "the files are purged", 20, 0.3)


def test_the_mail_with_the_sign_up_code_does_not_outlive_the_account(start_node):
    with ShiftedClock() as clock:
        node = start_node({"cluster.partitions": 2, "signup.require_code": True},
                          environment=clock.environment)
        market, canary = Market(node.http, node.admin), Canaries()
        email, api = canary("e-mail") + "@example.org", market.visitor()
        mailbox = Mailbox(market, email)
        sent = api.post("/v1/auth/otp", {"purpose": "sign_up", "email": email}).expect(202)
        api.token = api.post_with_key("/v1/auth/signup", {
            "email": email, "password": PASSWORD, "display_name": "Ada",
            "otp_id": sent["otp_id"], "code": mailbox.code()}).expect(201)["access_token"]
        api.delete("/v1/me").expect(202)
        assert canary.found_in_files(node.directory)
        clock.advance(14 * 86_400)

        def is_purged():
            clock.advance(12 * 3600)
            return not canary.found_in_files(node.directory)

        wait_until(is_purged, "the files are purged", 30, 0.3)
