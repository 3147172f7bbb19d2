"""An owner closes the market, invites and approves one person, and removes another."""

from collections.abc import Callable
from urllib.parse import urlsplit

from accessibility import assert_accessible
from harness.market import change_market
from harness.node import Node
from harness.story import PASSWORD, Market
from market.owner_steps import save
from playwright.sync_api import Page, expect
from shop.shop_steps import PHONE, button, field, heading, link


def test_a_club_closes_its_market(node: Node, market: Market, browse: Callable[..., Page]) -> None:
    seller, olivia = market.seller(), market.staff("administrator")
    listing = seller.sell(title="Old violin", quantity=2)
    [order] = olivia.buy(listing)["order_ids"]
    owner = browse(olivia, **PHONE)
    owner.goto("/owner/membership")
    owner.get_by_label("Limit the market to members").check()
    owner.get_by_label("May sell").select_option("approved")
    field(owner, "Mail domains").fill("@Example.edu")
    save(owner)
    assert_accessible(owner)
    link(owner, "Invite and approve members").click()
    field(owner, "Name of the invitation").fill("Choir")
    button(owner, "Create the link").click()
    url = urlsplit(field(owner, "Link for Choir").input_value())

    ida = browse(**PHONE)
    ida.goto(f"/listings/{listing['id']}")
    expect(heading(ida, "is for members")).to_be_visible()
    expect(ida.get_by_role("main")).to_contain_text("ends in @example.edu")
    expect(link(ida.get_by_role("main"), "Create an account")).to_be_visible()
    ida.goto(f"{url.path}#{url.fragment}")
    for name, text in ("display_name", "Ida"), ("email", "ida@example.org"), ("password", PASSWORD):
        ida.locator(f"[name={name}]").fill(text)
    ida.keyboard.press("Enter")
    expect(ida.get_by_text("You can buy")).to_be_visible()
    link(ida, "Home").click()
    expect(link(ida, "Old violin")).to_be_visible()
    ida.goto("/sell")
    field(ida, "A few words about you").fill("I sing alto.")
    assert_accessible(ida)
    button(ida, "Ask for approval").click()
    expect(ida.get_by_text("Your request waits")).to_be_visible()

    owner.reload()
    expect(owner.get_by_text("I sing alto.")).to_be_visible()
    expect(owner.get_by_text("1 of 1 used")).to_be_visible()
    assert_accessible(owner)
    button(owner, "Approve").click()
    expect(heading(ida, "Your membership")).to_have_count(0)
    button(owner, "Revoke").click()
    expect(owner.get_by_text("Choir")).to_have_count(0)

    owner.goto(f"/staff/people/{seller.id}")
    expect(owner.get_by_text("Rights: look, buy, sell")).to_be_visible()
    button(owner, "Remove").click()
    button(owner, "End the membership").click()
    expect(owner.get_by_text("No access")).to_be_visible()
    sam = browse(seller, **PHONE)
    sam.goto("/")
    expect(sam.get_by_text("Your membership has ended. You keep")).to_be_visible()
    for path in f"/orders/{order}", "/sell":
        sam.goto(path)
        expect(sam.get_by_role("main")).to_contain_text("Old violin")

    change_market(node, membership={"on": True, "look": "invited", "join": "invited"})
    uninvited = browse(**PHONE)
    uninvited.goto("/")
    expect(heading(uninvited, "is for members")).to_be_visible()
    expect(link(uninvited.get_by_role("main"), "Create an account")).to_have_count(0)


def test_an_owner_chooses_the_pages_that_visitors_read(
    node: Node, market: Market, browse: Callable[..., Page]
) -> None:
    change_market(node, membership={"on": False})
    olivia = market.staff("administrator")
    pages = [{"id": name.lower(), "title": {"en": name}, "text": {"en": f"About {name}."}}
             for name in ("Keys", "Fees")]
    change_market(node, pages=pages, membership={"on": True, "look": "approved"},
                  front_page=[{"kind": "text", "text": {"en": "We meet on Mondays."}}])
    owner = browse(olivia)
    owner.goto("/owner/membership")
    owner.get_by_role("checkbox", name="Fees").check()
    save(owner)
    assert_accessible(owner)
    owner.goto("/")
    expect(owner.get_by_text("We meet on Mondays.")).to_be_visible()
    link(owner.get_by_role("contentinfo"), "Keys").click()
    expect(owner.get_by_text("About Keys.")).to_be_visible()

    visitor = browse()
    visitor.goto("/pages/keys")
    expect(heading(visitor, "is for members")).to_be_visible()
    expect(link(visitor.get_by_role("contentinfo"), "Keys")).to_have_count(0)
    link(visitor.get_by_role("contentinfo"), "Fees").click()
    expect(visitor.get_by_text("About Fees.")).to_be_visible()
