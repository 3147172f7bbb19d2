"""A seller's balance and payouts in a real browser."""

from accessibility import violations
from harness.payouts import choose_bank, earn, onboard, pay_out, wait_for
from playwright.sync_api import expect

LIFTED = ["payout_checks"]  # a new link to the provider's form would hold payouts for a day


def test_a_seller_onboards_and_reviews_a_payout(market, browse):
    seller = market.seller()
    page = browse(seller)
    page.goto("/sell")
    page.get_by_role("link", name="Balance and payouts").click()
    page.get_by_role("button", name="Country of your residence").click()
    page.get_by_role("option", name="Finland").click()
    page.get_by_role("button", name="Set up payouts").click()
    page.get_by_role("button", name="Accepts them").click()
    expect(page.get_by_text("Your bank account is connected")).to_be_visible()

    earn(seller, market.person())
    balance = page.get_by_role("region", name="Balance in EUR")
    expect(balance).to_contain_text("Available€90.00")
    pay_out(seller)
    page.get_by_text("Paid to your bank").click()
    expect(page.get_by_role("link", name="Blue bicycle")).to_be_visible()
    expect(balance).to_contain_text("Available€0.00")
    assert violations(page) == ""

    choose_bank(seller, "returns", "restricted")
    expect(page.get_by_text("Returned by your bank")).to_be_visible()
    expect(balance).to_contain_text("Available€90.00")


def test_an_expired_link_is_renewed_and_a_closed_account_asks_for_the_country(market, browse):
    seller = market.seller()
    onboard(seller)
    page = browse(seller)
    page.goto("/sell/payouts?onboarding=expired")
    page.get_by_role("button", name="Converts them to forints").click()
    expect(page.get_by_text("Your bank account is connected")).to_be_visible()
    earn(seller, market.person())
    pay_out(seller, "processing")
    expect(page.get_by_text("35,223")).to_be_visible()
    choose_bank(seller, "closed", "closed")
    expect(page.get_by_role("button", name="Country of your residence")).to_be_visible()
    assert violations(page) == ""


def test_staff_write_a_debt_off(market, browse):
    seller = market.seller("Dora")
    onboard(seller)
    order = earn(seller, market.person())
    pay_out(seller)
    market.operator().post_with_key("/admin/refunds", {"order_id": order}).expect(201)
    wait_for(lambda: len(market.operator().get_all("/admin/debts")), 1)
    first, second = browse(market.staff("support")), browse(market.staff("support", "Tom"))
    first.goto("/staff/debts")
    expect(first.get_by_role("listitem").filter(has_text="Dora")).to_contain_text("€90.00")
    first.get_by_role("button", name="Write off").click()
    first.get_by_label("Reason").fill("Has left")
    first.get_by_role("button", name="Ask for approval").click()
    second.goto("/staff/approvals")
    expect(second.get_by_text("Write off a debt · €90.00")).to_be_visible()
    second.get_by_role("button", name="Approve").click()
    wait_for(lambda: market.operator().get_all("/admin/debts"), [])
