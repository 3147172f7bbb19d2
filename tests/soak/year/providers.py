"""The imitations of Stripe, Sendcloud and a mail server, on the market's clock."""

import contextlib
import email.policy
import http.client
import logging
import quopri
import re
import time
import types

from harness import fake_sendcloud
from harness.fake_stripe import FakeStripe
from harness.fake_stripe.store import DAY_S
from harness.mail_server import MailServer
from harness.receiver import Receiver
from harness.waiting import wait_until

from .balancer import MarketIsDown

QUIET_S = 0.3
NEXT_SCAN = {"READY_TO_SEND": "PICKED_UP_BY_DRIVER", "PICKED_UP_BY_DRIVER": "DELIVERED"}


class Stripe(FakeStripe):
    """Has Stripe's rate limit and delays. Webhooks are lost while the market is down."""

    def __init__(self, balancer, clock):
        super().__init__(requests_per_s=100)
        self.balancer, self.receiver, self.shift_s = balancer, "any node", clock.word()
        self.short_lists.clear()
        self.server.handle_error = lambda *_: None  # nodes die in the middle of requests
        self.subscribe_as_documented()

    def post_webhook(self, *arguments, **named):
        while True:
            self.receiver = self.balancer.choose()
            with contextlib.suppress(OSError, http.client.HTTPException):
                status, body = super().post_webhook(*arguments, **named)
                time.sleep(0 if status == 204 else 0.05)
                return status, body

    def catch_up(self, clock):
        with self.lock:
            if clock.word() - self.shift_s >= DAY_S:
                self.forget_keys()
            self.shift_s = clock.word()
            del self.requests[:-1]
            self.run_due_steps()
            self.pay_waiting_refunds()

    def wait_until_quiet(self):
        """The rate limit delays a market's calls by seconds, which must not turn into days."""
        def is_quiet():
            return not self.unsent and time.monotonic() > self.requests[-1].at + QUIET_S

        wait_until(is_quiet, "the market has no more calls for Stripe", 300, 0.05,
                   lambda: [one.target for one in self.requests[-10:]])


class Providers(contextlib.ExitStack):
    def __init__(self, balancer, clock, folder):
        super().__init__()
        self.balancer, self.clock = balancer, clock
        self.stripe = self.enter_context(Stripe(balancer, clock))
        self.sendcloud = self.enter_context(fake_sendcloud.FakeSendcloud(clock.now))
        self.mail = self.enter_context(MailServer(folder))
        logging.getLogger("mail.log").disabled = True  # nodes die in the middle of mails
        self.receiver = self.enter_context(Receiver())  # of the sellers' webhooks

    def node_options(self):
        return self.stripe.node_options() | self.sendcloud.node_options() | self.mail.options | {
            "stripe.payment_methods": "card,sepa_debit", "mail.from": "shop@example.org",
            "payments.comparison_grace_ms": None, "messaging.site_url": None,
            "providers.allow_private_addresses": True,
            "allow_unsafe": "plain_http,private_addresses", "payouts.first_sales_hold_ms": None}

    def catch_up(self):
        """Does what has become due since the clock was moved."""
        self.stripe.catch_up(self.clock)
        with self.sendcloud.lock:
            scans = [self.sendcloud.set_status(one, NEXT_SCAN[status])
                     for one in self.sendcloud.shipments.values()
                     if (status := one["parcels"][0]["status"]["code"]) in NEXT_SCAN]
        for scan in scans:
            with contextlib.suppress(MarketIsDown, OSError, http.client.HTTPException):
                node = types.SimpleNamespace(http=self.balancer.choose())
                fake_sendcloud.post_webhook(node, scan)

    def mailed_orders(self):
        """Returns the ids of the orders that mails have linked to."""
        texts = (quopri.decodestring(one) for one in list(self.mail.accepted.queue))
        return {one.decode() for text in texts for one in re.findall(rb"ord_\w{29}", text)}

    def code_for(self, to):
        """Waits for the first one-time code that is mailed to this address."""
        def find():
            for content in [one for one in list(self.mail.accepted.queue) if to.encode() in one]:
                mail = email.message_from_bytes(content, policy=email.policy.default)
                if code := re.match(r"\d{6}", mail["Subject"]):
                    return code[0]
            return None

        return wait_until(find, f"{to} gets a code", 20)
