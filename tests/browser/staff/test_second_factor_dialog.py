"""An administrator with a stolen password, and then with the passkey of a virtual authenticator."""

from harness.node import Node
from harness.story import Market
from playwright.sync_api import expect
from shop.test_shop import button, field, link

# Sends a request as the page's own scripts could, and returns the problem's code or the status.
SEND = """async ([method, path, body]) => {
  const headers = {'Content-Type': 'application/json', 'Idempotency-Key': crypto.randomUUID(),
                   'X-CSRF-Token': document.cookie.match(/csrf_token=([^;]*)/)[1]};
  const response = await fetch(path, {method, headers, body: body && JSON.stringify(body)});
  return response.ok ? response.status : (await response.json()).code;
}"""
COUPON = ["POST", "/v1/admin/coupons", {"code": "TEN", "percent_off": 10, "uses_max": 1}]


def test_an_administrator_needs_the_passkey_for_settings_money_and_exports(browse):
    with Node() as node:
        market = Market(node.http.replace("127.0.0.1", "localhost"), node.admin)
        person = market.person()
        page = browse(person, viewport={"width": 375, "height": 667})
        tools = page.context.new_cdp_session(page)
        tools.send("WebAuthn.enable")
        tools.send("WebAuthn.addVirtualAuthenticator", {"options": {
            "protocol": "ctap2", "transport": "internal", "hasResidentKey": True,
            "hasUserVerification": True, "isUserVerified": True}})
        page.goto("/account/security")
        field(page, "Name of this device").fill("Phone")
        button(page, "Add a passkey").click()
        expect(button(page, "Remove: Phone")).to_be_visible()
        market.operator().put(f"/admin/users/{person.id}/roles",
                              {"roles": ["administrator"]}).expect(200)

        for request in (["PUT", "/v1/admin/market", {}], ["POST", "/v1/admin/solo-approvals", {}],
                        COUPON, ["GET", "/v1/admin/exports/people"]):
            assert page.evaluate(SEND, request) == "second_factor_required"

        page.goto("/owner/look")
        dialog = page.get_by_role("dialog", name="Second factor")
        button(dialog, "Use a passkey").click()
        expect(dialog).to_have_count(0)  # until then, the page behind it takes no input
        field(page, "Name").fill("Safe Market")
        button(page, "Save").click()
        expect(link(page.get_by_role("banner"), "Safe Market")).to_be_visible()
        assert page.evaluate(SEND, COUPON) == 201
        page.goto("/staff/people")
        with page.expect_download() as started:
            page.locator("a[download]").click()
        assert started.value.failure() is None
