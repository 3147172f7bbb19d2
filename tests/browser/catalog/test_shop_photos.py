"""The shop scales and converts photos before it sends them, and shows them in a gallery."""

import pathlib
import time

import pytest
from accessibility import violations
from PIL import Image
from playwright.sync_api import expect
from shop.test_shop import button, fill

from harness import colours
from harness.colours import assert_colours, quarters
from harness.node import Node
from harness.pictures import decode, download, encode, photograph, upload
from harness.story import Market
from harness.waiting import wait_until

PHOTOS = pathlib.Path(__file__).parent / "photos"
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def choose(page, *files):
    """Chooses files whose name and type are of no use, and waits until they are dealt with."""
    page.get_by_label("Add pictures").set_input_files(
        [{"name": "photo.png", "mimeType": "image/png", "buffer": file} for file in files])
    pictures = page.get_by_role("group", name="Pictures")
    expect(pictures.get_by_role("listitem").or_(pictures.get_by_role("alert"))).to_have_count(
        len(files))
    expect(pictures.get_by_role("progressbar")).to_have_count(0)
    return pictures


def open_form(browse, person):
    page = browse(person)
    page.goto("/sell/new")
    return page


def stored_picture(pictures, person):
    url = pictures.get_by_role("img", name="Picture 1").get_attribute("src").partition("?")[0]
    return decode(download(person.api, {"url": url}))


def test_heic_avif_and_108_megapixels_are_listed_upright_and_in_their_colours(browse, market):
    exif = Image.Exif()
    exif[0x0112] = 6  # on its side
    turned = [colours.in_display_p3()[quarter] for quarter in (1, 3, 0, 2)]
    huge = encode(quarters((12_000, 9000), turned), exif=exif.tobytes(), quality=90,
                  icc_profile=colours.display_p3())
    sam = market.seller()
    page, requested = open_form(browse, sam), []
    page.context.on("request", lambda request: requested.append(request.url))
    pictures = choose(page, huge, (PHOTOS / "profile.avif").read_bytes())
    assert not [url for url in requested if "libheif" in url]
    page.get_by_label("Add pictures").set_input_files(sorted(PHOTOS.glob("*.heic")))
    expect(pictures.get_by_role("progressbar")).to_have_count(0)
    expect(pictures.get_by_role("alert")).to_have_count(0)
    fill(page, {"Title": "Four colours", "Price": "12"})
    page.get_by_role("button", name="Category").click()
    page.get_by_role("option", name="City bikes").click()
    button(page, "Put it up for sale").click()
    expect(page.get_by_text("It is for sale now")).to_be_visible()

    [listing] = wait_until(lambda: sam.api.get_all("/v1/me/listings"), "the listing is listed")
    shown = [decode(download(sam.api, {"url": f"/v1/media/{one}"})) for one in listing["images"]]
    assert [one.size for one in shown[:2]] == [(1600, 2133), (240, 320)]
    assert {one.size for one in shown[2:]} == {(240, 320)}  # equal results count once
    for one in shown:
        assert_colours(one, tolerance=8)
    assert "LESSER GENERAL PUBLIC LICENSE" in page.request.get("/licences/libheif.txt").text()


def test_200_megapixels_are_scaled_down(browse, market):
    sam = market.seller()
    pictures = choose(open_form(browse, sam), encode(Image.new("L", (16_320, 12_240), 90)))
    shown = stored_picture(pictures, sam)
    assert shown.size == (1600, 1200)
    assert_colours(shown, [(90, 90, 90)] * 4)


def test_a_scaled_picture_keeps_its_transparency(browse, market):
    sam, image = market.seller(), quarters((2000, 100))
    image.putalpha(quarters(image.size, [0, 255, 255, 255], "L"))
    shown = stored_picture(choose(open_form(browse, sam), encode(image, "PNG")), sam)
    assert (shown.size, shown.getpixel((0, 0))[3]) == ((1600, 80), 0)


def test_files_that_are_no_whole_pictures_are_refused_with_the_reason(browse, market):
    heic, large = (PHOTOS / "profile.heic").read_bytes(), encode(photograph(size=(2000, 1500)))
    pictures = choose(open_form(browse, market.seller()), b"a text", heic[:-200], large[:-5000])
    expect(pictures.get_by_role("alert")).to_contain_text(
        ["cannot be used here", "incomplete or damaged", "incomplete or damaged"])


def test_a_refusal_names_the_limit(browse):
    with Node({"pictures.pixels": 500_000, "pictures.upload_bytes": 1 << 18}) as node:
        page = open_form(browse, Market(node.http, node.admin).seller())
        noise = encode(photograph(grain=1), quality=98)
        pictures = choose(page, encode(quarters((1000, 600))), noise)
        expect(pictures.get_by_role("alert")).to_contain_text(
            ["at most 0.5 megapixels, and 16,000 pixels", "at most 0.25 MiB"])


def test_a_browser_that_hides_its_canvas_sends_the_file_unchanged(browse, market):
    sam, file = market.seller(), encode(quarters((2000, 1500)))
    page = browse(sam)
    page.add_init_script(
        "CanvasRenderingContext2D.prototype.getImageData = (x, y, w, h) => new ImageData(w, h)")
    page.goto("/sell/new")
    with page.expect_response("**/v1/uploads") as started:
        choose(page, file)
    assert started.value.json()["max_bytes"] == len(file)


# -- the gallery -----------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def listing_path(market):
    sam = market.seller()
    images = [upload(sam, encode(photograph(seed, (1600, 1200))))["id"] for seed in range(3)]
    return f"/listings/{sam.sell(title='Tandem', images=images)['id']}"


def touch(page, *fingers):
    """Moves each finger from its first point to its second, and rests before it lifts them, so
    that nothing is flung. The events bring their times, which a busy machine would distort."""
    session, steps, began = page.context.new_cdp_session(page), 10, time.time() - 0.5
    for step in range(steps + 1):
        points = [{"id": number, "x": x + (to_x - x) * step / steps,
                   "y": y + (to_y - y) * step / steps}
                  for number, ((x, y), (to_x, to_y)) in enumerate(fingers)]
        session.send("Input.dispatchTouchEvent",
                     {"type": "touchMove" if step else "touchStart", "touchPoints": points,
                      "timestamp": began + 0.02 * step})
    session.send("Input.dispatchTouchEvent",
                 {"type": "touchEnd", "touchPoints": [], "timestamp": began + 0.5})


def open_gallery(browse, path, **options):
    page = browse(**options)
    page.goto(path)
    gallery = page.get_by_role("region", name="Pictures").first
    expect(gallery).to_contain_text("1 of 3")
    return page, gallery, page.get_by_role("dialog", name="Pictures")


def expect_viewed(viewer, number):
    expect(viewer).to_contain_text(f"{number} of 3")
    expect(viewer.get_by_alt_text(f"Picture {number}: Tandem")).to_be_in_viewport(ratio=0.9)
    expect(button(viewer, "Zoom in")).to_be_enabled()


def test_the_gallery_works_with_a_keyboard(browse, listing_path):
    page, gallery, viewer = open_gallery(browse, listing_path)
    gallery.get_by_role("link", name="Picture 1: Tandem").press("ArrowRight")
    expect(gallery).to_contain_text("2 of 3")
    page.keyboard.press("Enter")
    expect_viewed(viewer, 2)
    page.keyboard.press("ArrowRight")
    expect_viewed(viewer, 3)
    page.keyboard.press("+")
    expect(button(viewer, "Zoom out")).to_be_enabled()
    assert violations(page) == ""
    page.keyboard.press("Escape")
    expect(gallery.get_by_role("link", name="Picture 3: Tandem")).to_be_focused()
    expect(gallery).to_contain_text("3 of 3")
    button(gallery, "Next picture").click()
    expect(gallery).to_contain_text("1 of 3")
    assert violations(page) == ""


def test_the_gallery_is_swiped_and_pinched_on_a_phone(browse, listing_path):
    page, gallery, viewer = open_gallery(browse, listing_path, **PHONE)
    y = gallery.bounding_box()["y"] + 100
    touch(page, ((340, y), (40, y)))
    second = gallery.get_by_role("link", name="Picture 2: Tandem")
    expect(second).to_be_in_viewport(ratio=0.99)
    second.tap()
    expect_viewed(viewer, 2)
    touch(page, ((340, 330), (40, 330)))
    expect_viewed(viewer, 3)
    touch(page, ((170, 420), (80, 420)), ((220, 420), (310, 420)))
    expect(button(viewer, "Zoom out")).to_be_enabled()
    button(viewer, "Close").tap()
    expect(gallery).to_contain_text("3 of 3")

    page.wait_for_function("() => !history.state.isViewer")
    gallery.get_by_role("link", name="Picture 3: Tandem").tap()
    expect_viewed(viewer, 3)
    page.go_back()
    expect(viewer).to_have_count(0)
    expect(gallery).to_contain_text("3 of 3")
