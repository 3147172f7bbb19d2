"""A node with little memory evicts entities and loads them again unchanged."""

from concurrent.futures import ThreadPoolExecutor

from harness.client import Client
from harness.operating import metric, start_three
from harness.story import RetryingMarket, euros
from harness.waiting import wait_until

# Only few entities fit into memory, and the state is written to disk all the time.
OPTIONS = {"entities.memory_bytes": 1 << 20,
           "storage.state_write_buffer_bytes": 1 << 18, "storage.sync_every_bytes": 1 << 18}


def test_a_thousand_entities_are_readable_with_few_in_memory(market, seller):
    made = [seller.draft(title=f"Thing {n}", description="x" * 500, price=euros(100 + n))
            for n in range(1_000)]

    def read(part):
        api = Client(market.http, seller.api.token)
        return [api.get(f"/v1/listings/{one['id']}").expect(200) for one in part]

    with ThreadPoolExecutor(4) as pool:
        parts = pool.map(read, [made[n::4] for n in range(4)])
    for n, part in enumerate(parts):
        assert part == made[n::4]


def test_the_only_partition_that_a_node_leads_gets_all_its_memory(start_node):
    budget = OPTIONS["entities.memory_bytes"]
    nodes = start_three(start_node, {"cluster.partitions": 3, "entities.memory_bytes": budget})
    seller = RetryingMarket(nodes[0].http).seller()

    def fills_a_node():
        for _ in range(20):
            seller.draft(description="x" * 3000)
        return any(0.9 * budget < metric(one, "resalehub_entities_loaded_bytes") <= budget
                   for one in nodes)

    wait_until(fills_a_node, "the seller's partition uses the memory of its leader", 60)


def test_a_purchase_completes_while_its_entities_are_evicted(market, seller):
    buyers = [market.person(f"Buyer {n}") for n in range(150)]
    thing = seller.sell(quantity=1_000)
    carts = [one.add_to_cart(one.cart(), thing, 2) for one in buyers]
    checkouts = [one.check_out_cart(cart) for one, cart in zip(buyers, carts)]
    for one, checkout in zip(buyers, checkouts):
        one.reserve(checkout)
    for one, checkout in zip(buyers, checkouts):
        assert one.pay(checkout)["status"] == "completed"
    assert seller.get_listing(thing)["available"] == 700
    for one, cart in zip(buyers, carts):
        assert one.get_cart(cart)["status"] == "completed"
        [order] = one.orders()
        assert order["lines"][0]["quantity"] == 2


def test_evicted_entities_survive_a_kill(node, market, seller):
    rooms = []
    for number in range(120):
        buyer = market.person(f"Buyer {number}")
        room = buyer.open_room(seller.sell())
        rooms.append((buyer, room, buyer.send_message(room, f"Hello {number}")))
    node.kill()
    node.restart()
    for buyer, room, sent in rooms:
        assert buyer.messages(room) == [sent]
        assert buyer.send_message(room, "And again")["seq"] == 2
