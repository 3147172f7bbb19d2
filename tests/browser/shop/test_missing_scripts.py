"""An open tab asks for a script that the server no longer has."""

from collections.abc import Callable
from urllib.parse import urlsplit

from playwright.sync_api import Page, Response, expect
from shop.shop_steps import field, heading, link

SIGN_IN_SCRIPT = "**/assets/sign_in-*.js"


def test_a_tab_reloads_for_a_missing_script_and_keeps_its_draft(
        browse: Callable[..., Page]) -> None:
    page = browse()
    page.goto("/support")
    field(page, "Subject").fill("My parcel")
    page.route(SIGN_IN_SCRIPT, lambda route: route.fulfill(status=404), times=1)
    with page.expect_event("load"):
        link(page, "Sign in").first.click()
    expect(heading(page, "Sign in")).to_be_visible()
    page.go_back()
    expect(field(page, "Subject")).to_have_value("My parcel")


def test_a_script_that_stays_missing_causes_one_reload(browse: Callable[..., Page]) -> None:
    page = browse()
    page.goto("/support")
    field(page, "Subject").fill("My parcel")
    page.route(SIGN_IN_SCRIPT, lambda route: route.fulfill(status=404))
    methods: list[str] = []  # of the requests for the page

    def note(response: Response) -> None:
        if urlsplit(response.url).path == "/sign-in":
            methods.append(response.request.method)

    page.on("response", note)
    # The tab asks with HEAD whether the server is there, before it decides on a reload.
    with page.expect_response(lambda _: methods.count("HEAD") == 2):
        link(page, "Sign in").first.click()
    expect(page.get_by_role("button", name="Try again")).to_be_visible()
    page.go_back()
    expect(field(page, "Subject")).to_have_value("My parcel")
    assert methods == ["HEAD", "GET", "HEAD"]


def test_a_page_reloads_if_the_shop_itself_is_missing(browse: Callable[..., Page]) -> None:
    page = browse()
    page.route("**/assets/main-*.js", lambda route: route.fulfill(status=404), times=1)
    page.goto("/support", wait_until="commit")
    expect(field(page, "Subject")).to_be_editable()
