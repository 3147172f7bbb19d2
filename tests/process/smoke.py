"""A smoke test: a sale, a chat and a restart on a temporary node, with one line of output for each
step.

smoke.py PROGRAM [SECONDS] exits with 0 if every step succeeds, else with 1. SECONDS is how long
installing packages and building the program took.
"""

import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

import surroundings  # noqa: E402
from harness.client import Client  # noqa: E402
from harness.node import Node  # noqa: E402
from harness.story import DECLINED_CARD, Market  # noqa: E402
from harness.waiting import wait_until  # noqa: E402


class Steps:
    """Runs steps and prints their number, description and duration."""

    def __init__(self):
        self.number = 0

    def run(self, description, action):
        self.number += 1
        began = time.monotonic()
        try:
            outcome = action()
        except Exception:
            print(f"{self.number:3} FAILED  {description}", flush=True)
            raise
        print(f"{self.number:3} ok  {description} ({(time.monotonic() - began) * 1000:.0f} ms)",
              flush=True)
        return outcome


def sell_and_buy(step, market):
    sam = step("Sam signs up", lambda: market.person("Sam"))
    step("Sam opens a seller account", sam.open_seller_account)
    draft = step("Sam creates a listing", sam.draft)
    bicycle = step("Sam publishes it", lambda: sam.publish(draft))
    ada = step("Ada signs up", lambda: market.person("Ada"))
    step("Ada finds it among the bicycles", lambda: wait_until(
        lambda: bicycle["id"] in [one["id"] for one in ada.api.get_all(
            "/v1/listings?category=bikes")], "the bicycle is listed", 2))
    cart = step("Ada adds it to her cart", lambda: ada.add_to_cart(ada.cart(), bicycle))
    checkout = step("Ada checks out", lambda: ada.check_out_cart(cart))
    step("Ada reserves it", lambda: ada.reserve(checkout))
    step("her first card is declined", lambda: ada.try_to_pay(
        checkout, DECLINED_CARD).expect_problem(402, "payment_declined"))
    step("her second card is accepted", lambda: ada.pay(checkout))
    order = step("Ada sees her order", lambda: ada.orders()[0])
    step("Sam sees it too", lambda: wait_until(
        lambda: [one for one in sam.orders("seller") if one["id"] == order["id"]],
        "the seller sees the order", 2))
    return sam, ada, bicycle


def chat(step, sam, ada, bicycle):
    room = step("Ada opens a chat room", lambda: ada.open_room(bicycle))
    step("Ada writes", lambda: ada.send_message(room, "Can I fetch it on Friday?"))
    listening = step("Sam connects by WebSocket", sam.live)
    step("Sam receives the message", lambda: check(
        listening.subscribe(room, 0)["head_seq"] == 1 and listening.receive_chat()["seq"] == 1))
    ack = step("Sam replies over the WebSocket", lambda: listening.request(
        "chat.send", {"client_msg_id": "reply", "text": "Friday is fine."},
        f"room:{room['id']}"))
    step("it has number 2", lambda: check(ack["data"]["seq"] == 2))
    step("Ada reads it", lambda: check(
        [one["text"] for one in ada.messages(room)][-1] == "Friday is fine."))
    listening.close()
    return room


def check(holds):
    assert holds


def run(program, built_s):
    surroundings.reset()
    step = Steps().run
    node = Node(program=program)
    try:
        began = time.monotonic()
        step("a node starts on an empty directory", node.start)
        print(f"       {built_s + time.monotonic() - began:.0f} s from the command to the running "
              f"node, {built_s} s of it for packages and the build", flush=True)
        step("it serves the shop", lambda: check(
            b"<title>" in Client(node.http).get("/").body))
        market = Market(node.http, node.admin)
        sam, ada, bicycle = sell_and_buy(step, market)
        room = chat(step, sam, ada, bicycle)
        step("the node is killed", node.kill)
        step("the node starts again", node.restart)
        step("Ada's order still exists", lambda: check(len(ada.orders()) == 1))
        step("so do both messages", lambda: check(len(sam.messages(room)) == 2))
        step("the bicycle was sold and paid once", lambda: check(
            sam.get_listing(bicycle)["available"] == 0 and len(market.captures(due=1)) == 1))
        step("the node stops on request", lambda: check(node.stop() == 0))
    except Exception as error:
        print(f"\n{type(error).__name__}: {error}\n\n{node.log_tail()}")
        return 1
    finally:
        node.discard()
    print("all steps succeeded")
    return 0


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    sys.exit(run(sys.argv[1], int(sys.argv[2]) if len(sys.argv) == 3 else 0))
