"""The notes that the clients keep for themselves. The judges compare them with the providers'
records and with the market's data. Amounts are cents, and times are seconds on the market's clock.
"""

from collections import Counter
from dataclasses import dataclass, field


@dataclass
class Purchase:
    """One attempt to pay for a checkout or an extra."""

    token: str  # of the payment form; Stripe's records lead from it to the charge
    at: float
    total: int | None = None  # set once the market has acknowledged the purchase
    is_refused: bool = False


@dataclass
class Refund:
    """The money that a buyer gets back although the order stays: a seller's or staff's refund."""

    amount: int
    promised_at: float | None = None  # when the market acknowledged it


@dataclass
class Stock:
    quantity: int
    listed_at: float


@dataclass
class Restore:
    backup_at: float
    at: float
    findings: dict[str, str] = field(default_factory=dict)  # their kinds, by subject

    def has_lost(self, time):
        # Somebody who has begun just before the backup may have finished after it.
        return self.backup_at - 300 < time <= self.at


@dataclass
class Records:
    purchases: list[Purchase] = field(default_factory=list)
    refunds: dict[str, Refund] = field(default_factory=dict)  # by order
    stocks: dict[str, Stock] = field(default_factory=dict)  # by listing
    restores: list[Restore] = field(default_factory=list)
    gate_opened_at: float | None = None
    successes: Counter = field(default_factory=Counter)  # by feature
    refusals: Counter = field(default_factory=Counter)  # by feature and problem code

    def may_be_lost(self, time):
        return any(one.has_lost(time) for one in self.restores)
