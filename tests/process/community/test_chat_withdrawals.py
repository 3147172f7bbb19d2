"""What a chat shows after a message was deleted, or a member was banned."""

from harness.client import fresh_key
from harness.payouts import wait_for
from harness.pictures import encode, photograph, upload


def test_the_picture_of_a_deleted_message_loses_its_address(market, seller, buyer):
    path = f"/v1/rooms/{buyer.open_room(seller.sell())['id']}/messages"
    picture = upload(buyer, encode(photograph()))
    first, second = (buyer.api.post(path, {"client_msg_id": fresh_key(), "image": picture["id"]})
                     .expect(201) for _ in range(2))
    buyer.api.delete(f"{path}/{first['id']}").expect(200)
    wait_for(lambda: market.operator().get(f"/admin/entities/{picture['id']}").json["state"][
        "hidden_uses"], 0)
    wait_for(lambda: market.visitor().get(picture["url"]).status, 200)  # the second one shows it
    buyer.api.delete(f"{path}/{second['id']}").expect(200)
    wait_for(lambda: market.visitor().get(picture["url"]).status, 404)
    assert seller.api.get(picture["url"] + "/review").status == 404


def test_a_room_says_that_the_other_member_is_banned(market, seller, buyer):
    room, moderator = buyer.open_room(seller.sell()), market.staff("moderator")
    assert room["partner_restricted"] is False
    moderator.api.post(f"/v1/admin/users/{seller.id}/ban", {"reason": "fraud"}).expect(200)
    wait_for(lambda: buyer.get_room(room)["partner_restricted"], True)
    moderator.api.post(f"/v1/admin/users/{seller.id}/reinstate").expect(200)
    wait_for(lambda: buyer.get_room(room)["partner_restricted"], False)
