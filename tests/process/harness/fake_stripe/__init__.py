"""An imitation of the parts of Stripe that the marketplace uses, for a platform in Germany. Unlike
stripe-mock it has state: balances, fees, limits, a clock, webhooks, and failures that a test
chooses. It follows Stripe's documents, and has never been compared with Stripe itself."""

from harness.fake_stripe.server import API_KEY, LIVE_ON_LOOPBACK, TEST_KEY, FakeStripe
from harness.fake_stripe.store import error
from harness.fake_stripe.webhooks import WEBHOOK_SECRETS

__all__ = ["API_KEY", "LIVE_ON_LOOPBACK", "TEST_KEY", "WEBHOOK_SECRETS", "FakeStripe", "error"]
