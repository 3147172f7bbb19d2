"""Changes single safeguards of a market, and keeps all others. `node` is anything with the address
`admin`: a node, a member of a cluster or a Market."""

import contextlib

from harness.client import Client

DEFAULT_FORMS_PER_HOUR = 30
LIFTED_VALUES = {
    "payout_checks": False,
    "bundle_recount": False,
    "staff_second_factor": False,
    "reserved_names": False,
    "spam_holds": False,
    "mixed_pages": False,
    "contacts_per_day": 100_000,
    "unpaid_pieces": 100_000,
    "forms_per_hour": 1_000_000,
    "declines_per_hour": 1_000_000,
}


def with_safeguards(settings: dict, **values) -> dict:
    return settings | {"safeguards": (settings["safeguards"] or {"on": True}) | values}


def set_safeguards(node, **values) -> None:
    with contextlib.closing(Client(node.admin)) as operator:
        settings = operator.get("/admin/market").expect(200)
        operator.put("/admin/market", with_safeguards(settings, **values)).expect(200)


def lift(node, *names: str) -> None:
    """Turns these switches off, and raises these limits to their maximum."""
    set_safeguards(node, **{name: LIFTED_VALUES[name] for name in names})


def try_to_lift_form_limit(operator: Client) -> None:
    """All people of a test share one network address, and a proof of work for each would take a
    second. Keeps a limit that the test has set, and settings that another thread has just saved."""
    current = operator.get("/admin/market")
    if current.status != 200:
        return
    saved = current.json["safeguards"]
    if saved is None or saved["forms_per_hour"] == DEFAULT_FORMS_PER_HOUR:
        lifted = with_safeguards(current.json, forms_per_hour=LIFTED_VALUES["forms_per_hour"])
        operator.put("/admin/market", lifted, if_match=current.etag)
