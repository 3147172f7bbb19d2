"""Payment intents, refunds, disputes and fraud warnings. The platform settles only in euros."""

import re

from harness.fake_stripe.store import CONVERSION_FEE, convert, error, locked
from harness.fake_stripe.webhooks import Webhooks
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD

PENDING_DAYS = 7  # as on a new account
CARD_WITHOUT_DELAY = "pm_card_bypassPending"
CHARGE_MIN = {"eur": 50, "usd": 50, "gbp": 30, "pln": 200, "sek": 300, "huf": 17_500}
FEES = {"card": (0.015, 25), "ideal": (0, 29), "bancontact": (0, 35), "sepa_debit": (0, 35),
        "paypal": (0.002, 10)}  # a share and a fixed part
EURO_METHODS = {"ideal", "bancontact", "sepa_debit"}
DISPUTE_FEE = 2000
SEARCH_DELAY_S = 3600  # the longest that Stripe names
FINAL_DISPUTES = ("warning_closed", "won", "lost", "prevented")


class Payments(Webhooks):
    def __init__(self, has_delays, is_live):
        super().__init__(has_delays, is_live)
        self.tokens = {}  # unused confirmation tokens, with their method and test card
        self.cards = {}  # for each intent, its test card
        self.inactive_methods = set()
        self.has_search = True  # accounts in India lack it
        self.searchable = set()  # intents that the search knows before its delay is over

    # -- for tests ---------------------------------------------------------------------------------

    @locked
    def confirmation_token(self, method="card", card=CARD):
        """Returns what the Payment Element gives the shop."""
        token = self.add("confirmation_token", "ctoken", payment_intent=None,
                         payment_method_preview={"type": method})["id"]
        self.tokens[token] = method, card
        return token

    @locked
    def finish_action(self, intent, succeeds=True):
        """Ends the buyer's step at the bank, or a debit."""
        assert intent["status"] in ("requires_action", "processing"), intent["status"]
        if succeeds:
            return self.authorize(intent)
        code = "payment_intent_authentication_failure"
        if intent["status"] == "processing":
            code = "insufficient_funds"
            self.book("payment_failure_refund", -intent["amount"], category="charge_failure",
                      source=self.find("charge", payment_intent=intent["id"])[0])
        intent |= {"status": "requires_payment_method", "last_payment_error": {"code": code},
                   "next_action": None}
        return self.announce("payment_intent.payment_failed", intent)

    @locked
    def refund_in_dashboard(self, intent, amount):
        return self.add_refund(intent, amount=amount)

    @locked
    def fail_refund(self, refund):
        refund |= {"status": "failed", "failure_reason": "expired_or_canceled_card"}
        self.book("refund_failure", self.in_euros(refund), source=refund)
        self.announce("refund.failed", refund)

    @locked
    def warn_of_fraud(self, intent):
        made = self.add("radar.early_fraud_warning", "issfr", payment_intent=intent["id"],
                        actionable=True, fraud_type="made_with_stolen_card")
        self.announce("radar.early_fraud_warning.created", made)

    @locked
    def open_dispute(self, intent, status="needs_response", amount=None):
        """A dispute that is `prevented` has been resolved with a refund to the cardholder."""
        made = self.add("dispute", "du", payment_intent=intent["id"], status=status,
                        amount=amount or intent["amount"], currency=intent["currency"],
                        balance_transactions=[], evidence_details={"due_by": self.now() + 864_000})
        self.announce("charge.dispute.created", made)
        self.move_disputed_money(made)
        return made

    @locked
    def change_dispute(self, dispute, status):
        dispute["status"] = status
        self.move_disputed_money(dispute)
        self.announce(f"charge.dispute.{'closed' if status in FINAL_DISPUTES else 'updated'}",
                      dispute)

    @locked
    def top_up(self, amount):
        self.book("topup", amount)
        self.pay_waiting_refunds()

    @locked
    def withdraw(self, amount):
        assert amount <= self.funds("available")
        self.book("payout", -amount)

    # -- payment intents ---------------------------------------------------------------------------

    def in_euros(self, moved):
        return convert(moved["amount"], moved["currency"], "eur")

    def method_of(self, intent):
        return self.objects[intent["payment_method"]]["type"]

    def create_payment_intent(self, request):
        form = request.form
        allowed = {value for name, value in form.items() if name.startswith("payment_method_types")}
        for name in allowed & self.inactive_methods:
            return error(400, "payment_intent_invalid_parameter", param="payment_method_types",
                         message=f'The payment method type "{name}" is invalid.')
        if form.get("confirm") != "true":
            made = self.add("payment_intent", "pi", request, status="requires_payment_method")
            made["client_secret"] = f"{made['id']}_secret_1"
            return 200, made
        method, card = (self.tokens.pop(form["confirmation_token"], (None, None))
                        if "confirmation_token" in form else ("card", form["payment_method"]))
        if card not in (CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, CARD_WITHOUT_DELAY):
            return error(400, "resource_missing", param="payment_method")
        is_manual = form["capture_method"] == "manual"
        if method not in allowed or (allowed & EURO_METHODS
                                     and (is_manual or form["currency"] != "eur")):
            return error(400, "payment_intent_invalid_parameter", param="payment_method_types")
        if int(form["amount"]) < CHARGE_MIN[form["currency"]]:
            return error(400, "amount_too_small", param="amount")
        is_manual |= form.get(f"payment_method_options[{method}][capture_method]") == "manual"
        intent = self.add("payment_intent", "pi", request, amount_received=0,
                          description=form.get("description"),
                          capture_method="manual" if is_manual else "automatic",
                          payment_method=self.add("payment_method", "pm", type=method)["id"])
        self.cards[intent["id"]] = card
        if "confirmation_token" in form:
            self.objects[form["confirmation_token"]]["payment_intent"] = intent["id"]
        if card == DECLINED_CARD:
            reason = {"code": "card_declined", "decline_code": "insufficient_funds"}
            intent |= {"status": "requires_payment_method", "last_payment_error": reason}
            self.announce("payment_intent.payment_failed", intent)
            return error(402, kind="card_error", payment_intent=intent, **reason)
        if method == "sepa_debit":
            intent["status"] = "processing"
            self.book_charge(intent)  # a debit is listed when it is submitted
        elif method != "card" or card == CARD_WITH_SECOND_STEP:
            intent |= {"status": "requires_action",
                       "next_action": {"redirect_to_url": {"url": "https://bank.example/3ds"}}}
        else:
            self.authorize(intent)
        return 200, intent

    def search_intents(self, request):
        """Knows only queries for one value of the metadata."""
        query = re.fullmatch(r"""metadata\[(['"])(\w+)\1\]:(['"])(.*)\3""", request.form["query"])
        if not query or not self.has_search:
            return error(400, None, param="query")
        found = [one for one in reversed(self.find("payment_intent"))
                 if one["metadata"].get(query[2], "").lower() == query[4].lower()
                 and (one["id"] in self.searchable or one["created"] + SEARCH_DELAY_S < self.now())]
        return 200, {"object": "search_result", "data": found, "has_more": False}

    @locked
    def read_intent_as_browser(self, request):
        found = self.objects.get(request.path.removeprefix("/v1/payment_intents/"), {})
        if request.form.get("client_secret", "") != found.get("client_secret"):
            return error(401, "secret_key_required")
        return 200, dict(found)

    def authorize(self, intent):
        intent |= {"status": "requires_capture", "next_action": None}
        if intent["capture_method"] == "manual":
            self.announce("payment_intent.amount_capturable_updated", intent)
        else:
            self.capture(intent)

    def capture(self, intent, _request=None):
        if intent["status"] != "requires_capture":
            return error(400, "payment_intent_unexpected_state")
        intent |= {"status": "succeeded", "amount_received": intent["amount"]}
        if self.method_of(intent) != "sepa_debit":
            self.book_charge(intent)
        self.announce("payment_intent.succeeded", intent)
        return 200, intent

    def book_charge(self, intent):
        method, amount = self.method_of(intent), self.in_euros(intent)
        share, fixed = FEES[method]
        share += 0 if intent["currency"] == "eur" else CONVERSION_FEE
        charge = self.add("charge", "ch", payment_intent=intent["id"])
        self.book("charge" if method == "card" else "payment", amount, source=charge,
                  fee=round(amount * share) + fixed, category="charge",
                  days=0 if self.cards[intent["id"]] == CARD_WITHOUT_DELAY else PENDING_DAYS)
        self.pay_waiting_refunds()

    def cancel(self, intent, _request):
        if intent["status"] in ("succeeded", "canceled", "processing"):
            return error(400, "payment_intent_unexpected_state")
        intent |= {"status": "canceled", "next_action": None}
        self.announce("payment_intent.canceled", intent)
        return 200, intent

    # -- refunds and disputes ----------------------------------------------------------------------

    def create_refund(self, request):
        intent = self.objects[request.form["payment_intent"]]
        if any(one["status"] in ("needs_response", "under_review", "lost")
               for one in self.find("dispute", payment_intent=intent["id"])):
            return error(400, "charge_disputed")
        refunded = sum(one["amount"] for one in self.find("refund", payment_intent=intent["id"])
                       if one["status"] != "failed")
        if refunded + int(request.form["amount"]) > intent["amount_received"]:
            return error(400, "charge_already_refunded")
        return 200, self.add_refund(intent, request)

    def add_refund(self, intent, request=None, **fields):
        made = self.add("refund", "re", request, payment_intent=intent["id"], status="pending",
                        currency=intent["currency"], pending_reason="insufficient_funds",
                        balance_transaction=None, **fields)
        self.pay_waiting_refunds(made)
        self.announce("refund.created", made)
        return made

    def pay_waiting_refunds(self, new=None):
        """Stripe keeps the fee of the payment. Only the refund to a card succeeds at once."""
        for refund in self.find("refund", pending_reason="insufficient_funds"):
            if self.in_euros(refund) > self.funds("available"):
                continue
            taken = self.book("refund", -self.in_euros(refund), source=refund)
            refund |= {"balance_transaction": taken["id"], "pending_reason": "processing"}

            def succeed(refund=refund):
                refund |= {"status": "succeeded", "pending_reason": None}
                if refund is not new or self.now() > refund["created"]:
                    self.announce("refund.updated", refund)

            if self.method_of(self.objects[refund["payment_intent"]]) == "card":
                succeed()
            else:
                self.plan(2, succeed)

    def update_dispute(self, dispute, request):
        evidence = request.group("evidence")
        if not dispute["status"].endswith("needs_response"):
            return error(400, None, message="This dispute takes no further evidence.")
        if any(len(text) > 20_000 for text in evidence.values()):
            return error(400, None, message="A text has more than 20,000 characters.")
        dispute["evidence"] = dispute.get("evidence", {}) | evidence
        if request.form.get("submit") != "false":
            self.change_dispute(dispute,
                                dispute["status"].replace("needs_response", "under_review"))
        return 200, dispute

    def move_disputed_money(self, dispute):
        """The amount and a fee leave when the dispute opens. A win returns only the amount."""
        moves, status = dispute["balance_transactions"], dispute["status"]
        if not moves and not status.startswith("warning"):
            moves.append(self.book("adjustment", -self.in_euros(dispute), source=dispute,
                                   fee=DISPUTE_FEE, category="dispute"))
            for warning in self.find("radar.early_fraud_warning",
                                     payment_intent=dispute["payment_intent"]):
                warning["actionable"] = False
            self.announce("charge.dispute.funds_withdrawn", dispute)
        if status == "won":
            moves.append(self.book("adjustment", self.in_euros(dispute), source=dispute,
                                   category="dispute_reversal"))
            self.announce("charge.dispute.funds_reinstated", dispute)
