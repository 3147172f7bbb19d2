"""Steps of people in a market that uses the imitation."""

from harness.codes import confirm
from harness.payouts import ACCOUNT, wait_for


def status_of(seller):
    return seller.api.get(ACCOUNT).expect(200)["status"]


def verified(person):
    """Verifies the person's address, which live payouts need, and returns the person."""
    if not person.me()["verification"]["email_verified"]:
        confirm(person, "verify_email")
    return person


def onboard(stripe, seller, country="FI"):
    """Returns the seller's connected account."""
    verified(seller)
    started = seller.api.post(ACCOUNT, {"country": country}).expect(200)
    assert (started["status"], started["requirements"]) == ("pending", ["external_account"])
    stripe.fill_in_form(started["onboarding"]["url"])
    wait_for(lambda: status_of(seller), "active")
    return stripe.account_of_link(started["onboarding"]["url"])


def attention(market, intent):
    """Returns why an operator should look at the payment."""
    return [reason for one in market.operator().get_all("/admin/payments")
            if one["provider_ref"] == intent["id"] for reason in one["attention"]]
