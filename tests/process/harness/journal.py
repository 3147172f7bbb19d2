"""Has Debian's hledger read the journal of a market."""

import csv
import decimal
import io
import subprocess

from harness.books import verify
from harness.waiting import wait_until

# The members of verify's trial balance. In the journal, a debit is positive.
ACCOUNTS = {"assets:provider": "provider", "liabilities:payments": "payments",
            "liabilities:sellers": "sellers", "liabilities:payouts": "payouts",
            "liabilities:postage_held": "postage_held", "liabilities:carrier": "carrier",
            "revenues:commission": "commission", "revenues:postage": "postage",
            "expenses:provider_fees": "provider_fees", "equity:owner": "owner"}
DECIMALS = {"JPY": 0, "KWD": 3}


def download(api, path):
    response = api.get(path)
    assert response.status == 200, response
    return response.body.decode("utf-8-sig")


def records(text, separator=","):
    return list(csv.DictReader(io.StringIO(text, newline=""), delimiter=separator))


def minor_units(number, currency):
    return int(decimal.Decimal(number or 0).scaleb(DECIMALS.get(currency, 2)))


def hledger_balances(journal):
    """Returns the balances that are not 0 in minor units, by currency and account."""
    table = subprocess.run(["hledger", "-f", "-", "balance", "--layout=bare", "-N", "-O", "csv"],
                           input=journal, capture_output=True, text=True, check=False, timeout=60)
    assert table.returncode == 0, table.stderr
    return {(one["commodity"], one["account"]): amount for one in records(table.stdout)
            if (amount := minor_units(one["balance"], one["commodity"]))}


def check_journal(api, admin, query=""):
    """Compares hledger's balances with those of verify, and returns them. `api` is the client of an
    administrator, and the period of `query` must include today."""
    found = []

    def are_equal():
        expected = {(one["currency"], account): one[name] * (1 if name == "provider" else -1)
                    for one in verify(admin)["ledger"] for account, name in ACCOUNTS.items()
                    if one[name]}
        found[:] = hledger_balances(download(api, f"/v1/admin/journal.hledger{query}")), expected
        return found[0] == expected

    # A timer can post between the two readings.
    wait_until(are_equal, "hledger has the balances of verify", 30, 0.2, lambda: found)
    return found[0]
