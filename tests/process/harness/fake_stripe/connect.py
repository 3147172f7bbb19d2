"""Connected accounts, their links, transfers and payouts."""

import datetime
import uuid

from harness.fake_stripe.payments import Payments
from harness.fake_stripe.store import CONVERSION_FEE, DAY_S, convert, error, locked

CURRENCIES = {"DE": "eur", "FI": "eur", "GB": "gbp", "HU": "huf", "PL": "pln", "SE": "sek",
              "US": "usd"}  # of the countries to which the platform can transfer
PAYOUT_MIN = {"eur": 100, "usd": 1, "gbp": 100, "pln": 500, "sek": 2000, "huf": 36_000}
PAYOUT_DAYS = 2
ACCOUNT_FEE = 200  # for each account that is paid in a month
LINK_S = 300
CAPABILITY_EVENT = "v2.core.account[configuration.recipient].capability_status_updated"


class Connect(Payments):
    def __init__(self, has_delays, is_live):
        super().__init__(has_delays, is_live)
        self.platform = {"id": "acct_platform", "object": "account", "country": "DE",
                         "default_currency": "eur", "charges_enabled": True,
                         "capabilities": {"ideal_payments": "active"},
                         "settings": {"payouts": {"schedule": {"interval": "manual"}}}}
        self.account_apis = {"v2"}  # as for a new platform
        self.may_read_platform = True  # a permission of a restricted key
        self.accepts_losses = True  # an answer in the platform profile
        self.v2_accounts, self.closed_accounts = set(), set()
        self.links = {}  # by URL: the account, the expiry, and the two addresses of the shop
        self.billed_months = set()

    # -- for tests ---------------------------------------------------------------------------------

    def account_of_link(self, url):
        return self.objects[url.split("/")[-2]]

    @locked
    def fill_in_form(self, url):
        """Uses an onboarding link. Returns the address to which the seller is sent back."""
        account, expires_at, refresh_url, return_url = self.links[url]
        self.links[url] = account, 0, refresh_url, return_url
        if self.now() > expires_at:
            return refresh_url
        account["details_submitted"] = True
        self.enter_bank(account, uuid.uuid4().hex)
        return return_url

    @locked
    def enter_bank(self, account, fingerprint):
        bank = self.add("bank_account", "ba", owner=account["id"], fingerprint=fingerprint)
        account["external_accounts"] = {"data": [bank]}
        self.announce("account.external_account.created", bank)
        if not account["payouts_enabled"]:
            self.set_standing(account)
        elif account["id"] not in self.v2_accounts:
            self.announce("account.updated", account, account["id"])

    @locked
    def set_standing(self, account, disabled_reason=None, due=()):
        """Without a reason such as "rejected.fraud", the account becomes active."""
        account |= {"payouts_enabled": not disabled_reason,
                    "capabilities": {"transfers": "inactive" if disabled_reason else "active"},
                    "requirements": {"currently_due": list(due),
                                     "disabled_reason": disabled_reason}}
        self.announce(CAPABILITY_EVENT if account["id"] in self.v2_accounts else "account.updated",
                      account, account["id"])

    @locked
    def close_account(self, account):
        self.closed_accounts.add(account["id"])
        if account["id"] in self.v2_accounts:
            self.announce("v2.core.account.closed", account)
        else:
            self.announce("account.application.deauthorized",
                          {"id": "ca_platform", "object": "application"}, account["id"])

    @locked
    def fail_payout(self, payout):
        """The bank returns the money, and Stripe stops using that bank account."""
        account = self.objects[self.owners[payout["id"]]]
        payout |= {"status": "failed", "failure_code": "account_closed"}
        self.book("payout_failure", payout["amount"], payout["currency"], payout,
                  account=account["id"])
        account["payouts_enabled"] = False
        account["requirements"]["currently_due"] = ["external_account"]
        self.announce("payout.failed", payout)
        self.announce("account.external_account.updated", account["external_accounts"]["data"][0])

    @locked
    def reverse_in_dashboard(self, transfer):
        """If the money was paid out, the account's balance becomes negative. Stripe allows that to
        a platform with connected reserves."""
        self.add_reversal(transfer)

    @locked
    def sent_to_bank(self, account):
        return [one["amount"] for one in self.find("payout")
                if self.owners[one["id"]] == account["id"] and one["status"] != "failed"]

    # -- accounts ----------------------------------------------------------------------------------

    def read_platform(self, _request):
        if self.may_read_platform:
            return 200, self.platform
        return error(403, None, message="The provided key does not have the required permissions "
                                        f"for this endpoint on account '{self.platform['id']}'.")

    def read_country_spec(self, _request):
        return 200, {"id": "DE", "object": "country_spec",
                     "supported_transfer_countries": list(CURRENCIES)}

    def add_account(self, country, interval, request=None, **fields):
        if not self.accepts_losses:
            return error(400, "account_creation_liability_unacknowledged",
                         message="Review the responsibilities of managing losses.")
        if country not in CURRENCIES:
            return error(400, "country_unsupported")
        return 200, self.add(
            "account", "acct", request, country=country, default_currency=CURRENCIES[country],
            payouts_enabled=False, details_submitted=False, capabilities={"transfers": "inactive"},
            requirements={"currently_due": ["external_account"]},
            settings={"payouts": {"schedule": {"interval": interval}}}, **fields)

    def create_account(self, request):
        if "v1" not in self.account_apis:
            return error(400, None, message="Create accounts with POST /v2/core/accounts.")
        return self.add_account(request.form.get("country", "DE"),
                                request.form.get("settings[payouts][schedule][interval]", "daily"),
                                request, business_type=request.form.get("business_type"),
                                business_profile=request.group("business_profile"))

    def create_v2_account(self, request):
        body = request.json
        if "v2" not in self.account_apis:
            return error(400, "accounts_v2_access_blocked")
        if not body.get("contact_email") or not body["identity"]["country"]:
            return error(400, "invalid_fields")
        status, made = self.add_account(body["identity"]["country"].upper(), "daily",
                                        metadata=body["metadata"],
                                        business_type=body["identity"].get("entity_type"),
                                        business_profile=body["defaults"].get("profile", {}))
        if status != 200:
            return status, made
        self.v2_accounts.add(made["id"])
        return 200, {"id": made["id"], "object": "v2.core.account"}

    def create_balance_setting(self, request):
        interval = request.form["payments[payouts][schedule][interval]"]
        self.objects[request.account]["settings"]["payouts"]["schedule"]["interval"] = interval
        return 200, {"object": "balance_settings"}

    def add_link(self, account, addresses):
        url = f"https://connect.example/setup/{account}/{uuid.uuid4().hex}"
        self.links[url] = (self.objects[account], self.now() + LINK_S, addresses["refresh_url"],
                           addresses["return_url"])
        return url, self.now() + LINK_S

    def create_account_link(self, request):
        url, expires_at = self.add_link(request.form["account"], request.form)
        return 200, {"object": "account_link", "url": url, "expires_at": expires_at}

    def create_v2_account_link(self, request):
        if "v2" not in self.account_apis:
            return error(400, "accounts_v2_access_blocked")
        onboarding = request.json["use_case"]["account_onboarding"]
        assert onboarding["configurations"] == ["recipient"]
        url, expires_at = self.add_link(request.json["account"], onboarding)
        expiry = datetime.datetime.fromtimestamp(expires_at, datetime.timezone.utc)
        return 200, {"object": "v2.core.account_link", "url": url,
                     "expires_at": expiry.strftime("%Y-%m-%dT%H:%M:%S.000Z")}

    def login_links(self, account, _request):
        if not account["details_submitted"]:
            return error(400, None, message="The account has not completed onboarding.")
        return 200, {"object": "login_link", "created": self.now(),
                     "url": f"https://connect.example/express/{account['id']}/login"}

    # -- transfers and payouts ---------------------------------------------------------------------

    def create_transfer(self, request):
        form = request.form
        account = self.objects[form["destination"]]
        if account["id"] in self.closed_accounts:
            return error(400, "resource_missing", param="destination")
        if account["capabilities"]["transfers"] != "active":
            return error(400, "insufficient_capabilities_for_transfer")
        if int(form["amount"]) > self.funds("available", form["currency"]):
            return error(400, "balance_insufficient")
        payment = self.add("charge", "py", owner=account["id"])
        made = self.add("transfer", "tr", request, destination=account["id"], reversed=False,
                        amount_reversed=0, transfer_group=form["transfer_group"],
                        destination_payment=payment["id"])
        self.book("transfer", -made["amount"], made["currency"], made)
        currency = account["default_currency"]
        amount = convert(made["amount"], made["currency"], currency)
        is_converted = currency != made["currency"]
        payment["balance_transaction"] = self.book(
            "payment", amount, currency, payment, round(amount * CONVERSION_FEE) * is_converted,
            account["id"], days=int(is_converted))["id"]
        if account["settings"]["payouts"]["schedule"]["interval"] != "manual":
            self.plan(1, lambda: self.book("payout", -self.funds(None, currency, account["id"]),
                                           currency, account=account["id"]))
        return 200, made

    def credit_of(self, transfer):
        return self.objects[self.objects[transfer["destination_payment"]]["balance_transaction"]]

    def reversals(self, transfer, request):
        account, credit = transfer["destination"], self.credit_of(transfer)
        if transfer["reversed"] or account in self.closed_accounts:
            return error(400, None)
        if credit["net"] > self.funds("available", credit["currency"], account):
            return error(400, "balance_insufficient")
        return 200, self.add_reversal(transfer, request)

    def add_reversal(self, transfer, request=None):
        account, credit = transfer["destination"], self.credit_of(transfer)
        transfer |= {"reversed": True, "amount_reversed": transfer["amount"]}
        made = self.add("transfer_reversal", "trr", request, transfer=transfer["id"])
        self.book("payment_refund", -credit["net"], credit["currency"], account=account)
        self.book("transfer_refund", transfer["amount"], transfer["currency"], made)
        return made

    def create_payout(self, request):
        amount, currency = int(request.form["amount"]), request.form["currency"]
        account = self.objects[request.account]
        if not account["payouts_enabled"]:
            return error(400, "payouts_not_allowed")
        if amount > self.funds("available", currency, account["id"]):
            return error(400, "balance_insufficient")
        if amount < PAYOUT_MIN[currency]:
            return error(400, "amount_too_small")
        if currency == "huf" and amount % 100:
            return error(400, "parameter_invalid_integer", param="amount")
        made = self.add("payout", "po", request, status="pending", failure_code=None,
                        arrival_date=self.in_days(PAYOUT_DAYS))
        self.book("payout", -amount, currency, made, account=account["id"])
        self.bill_payout(made, account)

        def move_on(before, after, event):
            if made["status"] == before:
                made["status"] = after
                self.announce(event, made)

        self.plan(1, lambda: move_on("pending", "in_transit", "payout.updated"))
        self.plan(PAYOUT_DAYS, lambda: move_on("in_transit", "paid", "payout.paid"))
        return 200, made

    def bill_payout(self, payout, account):
        """The platform pays for Connect. Stripe collects these fees monthly, this class at once."""
        month = account["id"], self.shift_s // (30 * DAY_S)
        fee = round(self.in_euros(payout) * 0.0025) + 10
        self.book("stripe_fee", -fee - (0 if month in self.billed_months else ACCOUNT_FEE),
                  category="fee")
        self.billed_months.add(month)
