"""A market whose providers keep their state while it crashes, or is restored from a backup."""

import contextlib
import shutil

from harness.backups import Backups
from harness.books import verify
from harness.fake_stripe import FakeStripe
from harness.node import Node, free_port
from harness.operating import ctl
from harness.shims import ShiftedClock
from harness.story import Market

OPTIONS = {"cluster.partitions": 2, "backup.interval_ms": 0, "clock.jump_hold_ms": 0,
           "payouts.interval_ms": 7_776_000_000, "stripe.payment_methods": "card,sepa_debit"}


class RestorableMarket(contextlib.ExitStack):
    """Has a seller and a buyer, and pays through the imitation of Stripe. The restored node keeps
    the addresses of the original."""

    def __init__(self, folder, options=None):
        super().__init__()
        clock = self.enter_context(ShiftedClock())
        self.stripe = self.enter_context(FakeStripe(has_delays=False, clock=clock))
        self.stripe.top_up(100_000)
        self.stripe.short_lists |= {"balance_transaction", "payment_intent"}
        self.backups = Backups(folder)
        self.backups.environment = clock.environment
        self.node = self.enter_context(Node(
            OPTIONS | self.backups.options | self.stripe.node_options() | (options or {})
            | {"links.port": free_port()}, clock=clock))
        self.stripe.deliver_to(self.node.http)
        self.market = Market(self.node.http, self.node.admin)
        self.operator = self.market.operator()
        self.seller, self.buyer = self.market.seller(), self.market.person("Bea")

    def wait_until_at_rest(self):
        self.stripe.wait_for_webhooks()
        verify(self.node.admin)

    def back_up(self):
        self.wait_until_at_rest()
        self.backups.create(self.node)

    def start(self):
        self.node.start()
        for person in self.seller, self.buyer:
            person.use_session(person.log_in()[0])

    def restore(self, days=0):
        """Loses the node's disk, and starts a copy from the backup after so many days."""
        self.wait_until_at_rest()
        self.node.kill()
        self.stripe.advance(days)
        shutil.rmtree(self.node.data)
        self.backups.run("restore", "--data-dir", self.node.data)
        self.start()

    def confirm(self):
        return ctl(self.node, "restore", "--confirm")

    def findings(self):
        """Returns the kind and the cents of each, sorted."""
        found = self.operator.get_all("/admin/restore/findings")
        return sorted((one["kind"], (one.get("amount") or {}).get("amount")) for one in found)

    def charged(self):
        return [one["amount_received"] for one in self.stripe.find("payment_intent")]

    def refunded(self):
        return [one["amount"] for one in self.stripe.find("refund")]
