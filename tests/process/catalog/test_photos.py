"""Photos as phones, cameras and suppliers make them: their colours, sizes and types."""

import hashlib
import os
import re
import struct

import pytest
from PIL import Image, ImageDraw, ImageOps

from harness import colours
from harness.colours import assert_colours, colours_of, quarters
from harness.pictures import (decode, description, download, encode, grainy_photograph,
                              peak_memory_mb, photograph, qr_code, send_file, start_upload, upload)
from harness.story import Market

WEBP = {"Accept": "image/avif,image/webp,image/*,*/*;q=0.8"}  # as browsers send it
ORIENTATION = 0x0112
P3_PICTURE = quarters((320, 240), colours.in_display_p3())


def served(seller, file, content_type="application/octet-stream"):
    return decode(download(seller.api, upload(seller, file, content_type)))


def refusal_of(seller, file, status, code):
    response = send_file(seller.market.http, start_upload(seller, file), file)
    response.expect_problem(status, code)
    return response.json


# -- colours ---------------------------------------------------------------------------------------


@pytest.mark.parametrize("kind", ["JPEG", "PNG", "WEBP"])
def test_display_p3_is_converted_to_srgb(seller, kind):
    assert P3_PICTURE.getpixel((0, 0))[0] > 75  # the green would be pale without its profile
    picture = upload(seller, encode(P3_PICTURE, kind, icc_profile=colours.display_p3(), quality=98))
    for headers in {}, WEBP:
        shown = decode(seller.api.get(picture["url"], headers=headers).body)
        assert_colours(shown)
        assert not shown.info.get("icc_profile")


@pytest.mark.parametrize("is_ycck", [False, True])
@pytest.mark.parametrize("profile", [colours.press(), None], ids=["press", "no profile"])
def test_cmyk_is_converted_by_its_profile(seller, profile, is_ycck):
    inks = [(170, 90, 160, 0), (60, 150, 130, 40), (150, 140, 100, 0), (90, 110, 150, 120)]
    file = encode(quarters((320, 240), inks, "CMYK"), icc_profile=profile, quality=98)
    if is_ycck:
        transform_at = file.index(b"Adobe") + 11
        file = file[:transform_at] + b"\2" + file[transform_at + 1:]
    shown = served(seller, file)
    assert shown.format == "JPEG"
    assert_colours(shown, colours_of(colours.convert(decode(file), profile) if profile
                                     else decode(file)))


def test_grey_is_converted_by_its_profile(seller):
    grey, profile = quarters((320, 240), [20, 80, 140, 220], "L"), colours.linear_grey()
    assert_colours(served(seller, encode(grey, icc_profile=profile)),
                   colours_of(colours.convert(grey, profile)))


@pytest.mark.parametrize("mode, profile", [("RGBA", colours.display_p3()),
                                           ("LA", colours.linear_grey())], ids=["RGBA", "LA"])
def test_transparency_survives_a_profile_and_scaling(seller, mode, profile):
    image = Image.new(mode, (3300, 20), "white")
    image.putalpha(quarters(image.size, [0, 100, 200, 255], "L"))
    shown = served(seller, encode(image, "PNG", icc_profile=profile))
    assert colours_of(shown.getchannel("A")) == [(one,) * 3 for one in (0, 100, 200, 255)]
    assert min(min(one) for one in colours_of(shown)[1:]) > 245


@pytest.mark.parametrize("sampling, is_progressive", [((1, 1, 1), False), ((2, 2, 1), True)])
def test_a_jpeg_may_have_scans_of_single_channels(seller, sampling, is_progressive):
    """Pillow cannot write such a file, so it is joined from the scans of three grey ones."""
    scans, start_of_scan = b"", b"\xff\xda\0\x08\1"
    frame = struct.pack(">HHBHHB", 0xFFC2 if is_progressive else 0xFFC0, 17, 8, 240, 320, 3)
    planes = quarters((320, 240)).convert("YCbCr").split()
    for channel, (plane, factor) in enumerate(zip(planes, sampling, strict=True), 1):
        grey = encode(plane.reduce(max(sampling) // factor), progressive=is_progressive, quality=98)
        head, rest = re.split(b"(?s)\xff[\xc0\xc2]\0\x0b.{9}", grey, maxsplit=1)
        frame += bytes([channel, 0x11 * factor, 0])
        scans += rest[:-2].replace(start_of_scan + b"\1", start_of_scan + bytes([channel]))
    assert_colours(served(seller, head + frame + scans + b"\xff\xd9"))


def test_an_unusable_profile_is_ignored(seller):
    whole = colours.display_p3()
    endless_table = whole[:128] + b"\xff" * 4 + whole[132:]
    for profile in whole[:100], whole[:300], endless_table, colours.press(), colours.linear_grey():
        assert_colours(served(seller, encode(quarters((64, 64)), "PNG", icc_profile=profile)))


def test_the_texts_of_a_profile_take_no_memory(start_node):
    """The profile has 20,000 translations of its name, which all point to the same 240 kB."""
    count = 20_000
    name = colours.tag(b"mluc", struct.pack(">II", count, 12)
                       + count * struct.pack(">4sII", b"enUS", 12 * count, 16))
    node = start_node()
    seller = Market(node.http, node.admin).seller()
    before = peak_memory_mb(node)
    profile = colours.display_p3([(b"desc", name)])
    assert_colours(served(seller, encode(P3_PICTURE, "PNG", icc_profile=profile)))
    assert os.environ.get("RESALEHUB_SANITIZE") or peak_memory_mb(node) - before < 50


# -- sizes -----------------------------------------------------------------------------------------


def test_fifty_megapixels_are_scaled_within_the_stated_memory(start_node, figure):
    node = start_node()
    seller = Market(node.http, node.admin).seller()
    exif = Image.Exif()
    exif[ORIENTATION] = 3  # upside down
    file = encode(quarters((8192, 6144), colours.in_display_p3()[::-1]), exif=exif.tobytes(),
                  icc_profile=colours.display_p3())
    before = peak_memory_mb(node)
    shown = served(seller, file)
    growth = peak_memory_mb(node) - before
    figure(f"a JPEG of 50 megapixels raised the peak memory from {before:.0f} by {growth:.0f} MB")
    assert shown.size == (1600, 1200)
    assert_colours(shown)
    assert os.environ.get("RESALEHUB_SANITIZE") or growth < 300


@pytest.mark.parametrize("size, kind, stored", [
    ((8064, 6048), "JPEG", (1600, 1200)), ((13_000, 2900), "JPEG", (1600, 357)),
    ((1080, 14_000), "PNG", (247, 3200)), ((16_000, 1), "PNG", (1600, 1))])
def test_large_pictures_and_panoramas_are_scaled_down(seller, size, kind, stored):
    shown = served(seller, encode(Image.new("L", size, 90), kind))
    assert shown.size == stored
    assert_colours(shown, [(90, 90, 90)] * 4)


def test_sixteen_bits_are_narrowed(seller):
    file = encode(Image.new("I;16", (64, 64), 0x5A10), "PNG")
    assert_colours(served(seller, file), [(90, 90, 90)] * 4, tolerance=1)


def test_large_files_are_made_smaller(seller):
    with_film = encode(photograph()) + b"\0\0\0\x18ftypmp42" + bytes(11_000_000)
    assert served(seller, with_film.ljust(25 << 20, b"\0")).size == (640, 480)
    png = encode(photograph(size=(4080, 3072), grain=1, mode="L"), "PNG", compress_level=0)
    assert len(png) > 12_000_000 and served(seller, png).size == (1600, 1205)


@pytest.mark.parametrize("width, height", [(12_000, 9000), (16_320, 12_240), (16_001, 10)])
def test_the_refusal_of_too_many_pixels_names_the_limits(seller, width, height):
    file = encode(photograph())
    size_at = file.index(b"\xff\xc0") + 5
    file = file[:size_at] + struct.pack(">HH", height, width) + file[size_at + 4:]
    refusal = refusal_of(seller, file, 422, "image_too_large")
    assert "at most 52 megapixels, and 16000 pixels on a side" in refusal["detail"]
    assert refusal["meta"] == {"pixels_max": 52_000_000, "side_max": 16_000}


def test_the_refusal_of_a_large_file_names_the_limit(seller):
    response = seller.api.post_with_key("/v1/uploads", description(b"") | {"bytes": (25 << 20) + 1})
    response.expect_problem(413, "payload_too_large")
    assert "at most 25 MiB" in response.json["detail"]


# -- types -----------------------------------------------------------------------------------------


@pytest.mark.parametrize("kind, announced", [("WEBP", "jpeg"), ("JPEG", "png"), ("PNG", "webp")])
def test_the_content_decides_the_type(seller, kind, announced):
    file = encode(quarters((320, 240)), kind, quality=98)
    assert_colours(served(seller, file, f"image/{announced}"))


@pytest.mark.parametrize("brand", [b"heic", b"avif"])
def test_the_refusal_of_heic_and_avif_says_what_to_send(seller, brand):
    """The shop converts them: see tests/browser/catalog/test_shop_photos.py."""
    refusal = refusal_of(seller, b"\0\0\0\x18ftyp" + brand + bytes(99), 415, "unsupported_media")
    assert "Convert it to JPEG, PNG or WebP" in refusal["detail"]


def test_webp_is_served_to_clients_that_name_it(market, seller):
    picture, visitor = upload(seller, encode(grainy_photograph((1800, 1200)))), market.visitor()
    for width in 160, 480, 960, 1600:
        url = f"{picture['url']}?width={width}"
        jpeg, webp = visitor.get(url, headers={"Accept": "*/*"}), visitor.get(url, headers=WEBP)
        for response, kind in (jpeg, "JPEG"), (webp, "WEBP"):
            assert response.field("Content-Type") == f"image/{kind.lower()}"
            assert (decode(response.body).format, decode(response.body).width) == (kind, width)
            assert response.etag == f'"{hashlib.sha256(response.body).hexdigest()}"'
            assert ("Vary", "Accept") in response.fields
        assert len(webp.body) < 0.8 * len(jpeg.body)
    unchanged = visitor.get(url, headers=WEBP | {"If-None-Match": webp.etag})
    assert unchanged.status == 304 and ("Vary", "Accept") in unchanged.fields
    assert visitor.get(url, headers={"If-None-Match": webp.etag}).body == jpeg.body
    assert visitor.get(url, headers=WEBP | {"Range": "bytes=8-11"}).body == b"WEBP"


def test_round_corners_cost_about_as_much_as_square_ones(seller):
    image = grainy_photograph((1600, 1200))
    opaque = upload(seller, encode(image, "PNG", compress_level=0))
    mask = Image.new("L", image.size)
    ImageDraw.Draw(mask).rounded_rectangle((0, 0, *image.size), 120, fill=255)
    image.putalpha(mask)
    rounded = upload(seller, encode(image, "PNG", compress_level=0))
    for width in 480, 1600:
        square, cut = (seller.api.get(f"{one['url']}?width={width}", headers=WEBP).body
                       for one in (opaque, rounded))
        assert decode(cut).width == width and decode(cut).getpixel((0, 0))[3] == 0
        assert len(cut) < 1.2 * len(square)


# -- QR codes --------------------------------------------------------------------------------------


def has_qr_code(seller, image, kind="PNG"):
    picture = upload(seller, encode(image, kind))
    state = seller.market.operator().get(f"/admin/entities/{picture['id']}").json["state"]
    return state["manifest"].get("has_qr_code")


def test_qr_code_is_found_when_turned_inverted_or_transparent(seller):
    photo = photograph().resize((640, 480))
    assert not has_qr_code(seller, photo, "JPEG")
    photo.paste(qr_code(150).rotate(20, Image.BICUBIC, expand=True, fillcolor=255), (300, 100))
    assert has_qr_code(seller, photo, "JPEG")
    inverted = ImageOps.invert(qr_code())
    assert has_qr_code(seller, inverted)
    black = Image.new("RGB", inverted.size)
    black.putalpha(inverted)
    assert has_qr_code(seller, black)


@pytest.mark.parametrize("step", [8, 80], ids=["too many marks", "too many steps"])
def test_search_for_a_qr_code_ends_on_a_sheet_of_corner_marks(seller, step):
    mark = qr_code(29).crop((3, 3, 11, 11)).resize((step, step), Image.NEAREST)
    sheet = Image.new("L", (960, 960))
    for x in range(0, 960, step):
        for y in range(0, 960, step):
            sheet.paste(mark, (x, y))
    assert not has_qr_code(seller, sheet)
