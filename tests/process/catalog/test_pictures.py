"""Uploading, serving and using pictures, and files that must be refused."""

import contextlib
import hashlib
import io
import os
import socket
import struct
import zipfile
import zlib

import pytest
from PIL import Image, ImageChops, ImageOps, ImageStat

from harness.pictures import (complete, decode, description, download, encode, peak_memory_mb,
                              photograph, send_file, start_upload, upload)
from harness.story import Market, bicycle
from harness.waiting import TIMEOUT_FACTOR, wait_until

OPTIONS = {"accounts.deletion_grace_ms": 0}
JPEG, PNG, WEBP = (encode(photograph(), kind) for kind in ("JPEG", "PNG", "WEBP"))
ORIENTATION, GPS, CAMERA = 0x0112, 0x8825, 0x010F

# -- decoding --------------------------------------------------------------------------------------


def test_a_photograph_is_stored_in_four_widths(seller):
    file = encode(photograph(size=(2000, 1500), grain=2), quality=90)
    assert len(file) > 1 << 20  # more than other requests may have
    picture = upload(seller, file)
    files = [download(seller.api, picture, width) for width in (160, 161, 960, 1600)]
    assert [decode(one).size for one in files] == [(160, 120), (480, 360), (960, 720), (1600, 1200)]
    assert hashlib.sha256(files[-1]).hexdigest() == picture["sha256"]


@pytest.mark.parametrize("kind, orientation", [("JPEG", 6), ("JPEG", 7), ("PNG", 6), ("WEBP", 8)])
def test_a_photograph_comes_out_upright_and_without_its_position(seller, kind, orientation):
    exif = Image.Exif()
    exif.update({ORIENTATION: orientation, CAMERA: "Obscura", GPS: {1: "N", 2: (52.0, 31.0, 7.0)}})
    file = encode(photograph(), kind, exif=exif.tobytes(), progressive=orientation == 7)
    assert decode(file).getexif().get_ifd(GPS)[1] == "N"
    served = download(seller.api, upload(seller, file, f"image/{kind.lower()}"))
    shown, upright = decode(served), ImageOps.exif_transpose(decode(file))
    assert (shown.format, shown.size) == ("JPEG", (480, 640))
    assert max(ImageStat.Stat(ImageChops.difference(shown, upright)).mean) < 3
    assert [marker for marker, _ in shown.applist] == ["APP0"] and b"Obscura" not in served


def test_only_a_transparent_picture_has_no_jpeg_file(seller):
    image = Image.new("RGBA", (100, 50), "red")
    assert upload(seller, encode(image, "PNG"), "image/png")["content_type"] == "image/jpeg"
    image.putpixel((0, 0), (1, 2, 3, 0))
    shown = decode(download(seller.api, upload(seller, encode(image, "PNG"), "image/png")))
    assert shown.format == "WEBP" and list(shown.getchannel("A").getdata())[:2] == [0, 255]
    assert shown.getpixel((1, 0)) == pytest.approx((255, 0, 0, 255), abs=12)


def test_invisible_colours_are_not_published(seller):
    def served(hidden):
        hidden.putalpha(0)
        hidden.paste("red", (0, 0, 50, 50))
        return download(seller.api, upload(seller, encode(hidden, "PNG"), "image/png"))

    assert served(photograph(1)) == served(photograph(2))


def test_no_stored_file_is_larger_than_two_mebibytes(seller):
    noise = photograph(size=(1300, 1300), grain=1, mode="RGBA")
    picture = upload(seller, encode(noise, "PNG"), "image/png")
    assert 1 << 20 < len(download(seller.api, picture)) <= 2 << 20 and picture["width"] < 1300


def chunk(name, content=b""):
    return len(content).to_bytes(4) + name + content + zlib.crc32(name + content).to_bytes(4)


def black_png(side, pixels, bits=8, colour=0):
    header = struct.pack(">IIBBBBB", side, side, bits, colour, 0, 0, 0)
    return PNG[:8] + chunk(b"IHDR", header) + chunk(b"IDAT", pixels) + chunk(b"IEND")


def webp_with_many_tables():
    """Returns a lossless WebP (RFC 9649) of one pixel with 81,920 Huffman codes."""
    def bits(number, count):
        return f"{number:0{count}b}"[::-1]

    header = bits(0x2F, 8) + bits(0, 32) + "0010000"
    last_group = "".join("101" + bits(channel, 8) for channel in (255, 63, 0, 0, 0))
    lengths = "".join(bits(0 if place in (0, 1, 8) else 4, 3) for place in range(19))
    code = f"01111{lengths}11001001" + "".join(f"{size:04b}" for size in (*range(1, 11), 10))
    stream = header + last_group + code * 81_920
    content = int(stream[::-1], 2).to_bytes(len(stream) // 16 * 2 + 8, "little")
    return struct.pack("<4sI8sI", b"RIFF", len(content) + 12, b"WEBPVP8L", len(content)) + content


def bad_files(zeros):
    """Returns the files and their types, by the status and code that refuse them."""
    size_at = JPEG.index(b"\xff\xc0") + 5
    frame = WEBP[12:26] + b"\xff\x3f\xff\x3f" + WEBP[30:]
    small_canvas = b"WEBPVP8X" + struct.pack("<I", 10) + bytes(10) + frame
    script = b"<ScRiPt>alert(1)</script>"
    film = {"save_all": True, "append_images": [photograph(1)]}
    return {
        (422, "image_too_large"): [
            ("png", black_png(10_000, zeros)), ("png", black_png(65_535, zeros)),
            ("png", black_png(6_000, zeros, bits=16, colour=6)),
            ("jpeg", JPEG[:size_at] + b"\xff" * 4 + JPEG[size_at + 4:]),
            ("webp", WEBP[:12] + frame), ("webp", webp_with_many_tables()),
            ("webp", b"RIFF" + struct.pack("<I", len(small_canvas)) + small_canvas)],
        (422, "image_damaged"): [
            ("jpeg", JPEG[:-500]), ("png", PNG[:-500]), ("webp", WEBP[:-500]), ("webp", WEBP[:19]),
            ("png", black_png(100, b"no pixels"))],
        (415, "unsupported_media"): [
            ("png", PNG + script), ("png", PNG[:33] + chunk(b"tEXt", b"a\0" + script) + PNG[33:]),
            ("png", b"<svg/>"), ("jpeg", encode(photograph(), "GIF")),
            ("png", encode(photograph(), "PNG", **film)),
            ("webp", encode(photograph(), "WEBP", **film))]}


def test_bad_files_are_refused_by_name_and_take_no_memory(start_node, figure):
    node = start_node()
    seller = Market(node.http, node.admin).seller()
    upload(seller, JPEG)
    zeros = zlib.compress(bytes(10_001 * 10_000), 1)
    before = peak_memory_mb(node)
    for refusal, files in bad_files(zeros).items():
        for kind, file in files:
            started = start_upload(seller, file, f"image/{kind}")
            send_file(node.http, started, file).expect_problem(*refusal)
            send_file(node.http, started, file).expect_problem(410, "upload_url_used")
            complete(seller, started).expect_problem(410, "gone")
            seller.api.get(f"/v1/media/{started['upload_id']}").expect_problem(404, "not_found")
    for name in (b"zTXt", b"iCCP"):  # a bomb in the metadata is dropped with the metadata
        upload(seller, PNG[:33] + chunk(name, b"a\0\0" + zeros) + PNG[33:], "image/png")
    growth = peak_memory_mb(node) - before
    figure(f"pictures that unpack to 100 MB and more raised the peak memory by {growth:.0f} MB")
    if not os.environ.get("RESALEHUB_SANITIZE"):  # sanitizers multiply the use of memory
        assert growth < 50

# -- the upload address ----------------------------------------------------------------------------


def test_an_unacceptable_file_gets_no_address(seller):
    for wrong, refusal in (({"content_type": "image/svg+xml"}, (415, "unsupported_media")),
                           ({"bytes": (25 << 20) + 1}, (413, "payload_too_large")),
                           ({"sha256": "x" * 64}, (422, "validation_failed"))):
        seller.api.post_with_key("/v1/uploads", description(JPEG) | wrong).expect_problem(*refusal)


def test_an_address_takes_the_announced_file_once(market, seller, buyer):
    started, other = start_upload(seller, JPEG), start_upload(buyer, JPEG)
    url = started["url"]

    def send(file=JPEG, method="PUT", **altered):
        return send_file(market.http, started | altered, file, method)

    for forged in (url.split("?")[0], url.replace("token=", "token=AAAA"),
                   url.replace(started["upload_id"], other["upload_id"])):
        send(url=forged).expect_problem(403, "forbidden")
    send(JPEG[::-1]).expect_problem(422, "upload_mismatch")
    send(JPEG[:-1]).expect_problem(422, "upload_mismatch")
    send(JPEG + b"x").expect_problem(413, "payload_too_large")
    send(headers={"content-type": "image/png"}).expect_problem(415, "unsupported_media")
    complete(seller, started).expect_problem(409, "invalid_transition")
    seller.api.get(f"/v1/media/{started['upload_id']}").expect_problem(404, "not_found")
    picture = send().expect(200)
    send().expect_problem(410, "upload_url_used")
    send(None, "GET").expect_problem(405, "method_not_allowed")
    complete(buyer, started).expect_problem(404, "not_found")
    assert upload(seller, JPEG) == picture


def test_large_bodies_are_admitted_before_they_are_read(market, seller):
    file = bytes(2 << 20)
    url = start_upload(seller, file)["url"]

    def announce(target):
        connection = opened.enter_context(socket.create_connection(market.http.split(":"), 30))
        connection.sendall(f"PUT {target} HTTP/1.1\r\nHost: shop\r\nExpect: 100-continue\r\n"
                           f"Content-Length: {len(file)}\r\n\r\n".encode())
        return int(connection.recv(4096).split()[1])

    with contextlib.ExitStack() as opened:
        assert announce("/v1/me/avatar") == 413
        assert announce(url + "A") == 403
        assert [announce(url) for _ in range(5)] == [100] * 5  # none takes a place yet


# -- serving and using -----------------------------------------------------------------------------


def test_a_picture_is_served_with_ranges_and_cached_for_a_year(market, seller):
    url, visitor = upload(seller, JPEG)["url"], market.visitor()
    whole = visitor.get(url, headers={"Accept-Encoding": "gzip"})
    size = len(whole.body)
    assert whole.field("Cache-Control") == "public, max-age=31536000, immutable"
    assert visitor.head(url).field("Content-Length") == str(size)
    assert visitor.get(url, headers={"If-None-Match": whole.etag}).status == 304
    assert visitor.get(f"{url}?width=160", headers={"If-None-Match": whole.etag}).status == 200
    for wanted, begin, end in (("0-9", 0, 10), ("10-", 10, size), ("-7", size - 7, size),
                               ("5-99999999", 5, size), ("-99999999", 0, size)):
        part = visitor.get(url, headers={"Range": f"bytes={wanted}", "If-Range": whole.etag})
        assert (part.status, part.body) == (206, whole.body[begin:end])
        assert part.field("Content-Range") == f"bytes {begin}-{end - 1}/{size}"
    for ignored in ("9-1", "-", "x-3", ",".join(["0-1"] * 1000)):
        assert visitor.get(url, headers={"Range": f"bytes={ignored}"}).status == 200
    assert visitor.get(url, headers={"Range": "bytes=0-1", "If-Range": '"old"'}).status == 200
    for outside in (f"bytes={size}-", "bytes=-0"):
        visitor.get(url, headers={"Range": outside}).expect_problem(416, "range_not_satisfiable")
    for method in ("PUT", "POST", "DELETE"):
        seller.api.call(method, url).expect_problem(405, "method_not_allowed")
    visitor.get("/v1/media").expect_problem(404, "not_found")


def post_picture(person, room, image):
    return person.api.post(f"/v1/rooms/{room['id']}/messages",
                           {"client_msg_id": "picture", "image": image})


def test_people_can_show_only_their_own_pictures(seller, buyer):
    own, foreign = upload(seller, JPEG)["id"], upload(buyer, JPEG)["id"]
    listing = seller.sell(images=[own])
    path, room = f"/v1/listings/{listing['id']}", buyer.open_room(listing)
    page = buyer.api.exchange("GET", f"/listings/{listing['id']}", None, {})
    assert f"/v1/media/{own}".encode() in page.body
    for wrong in (foreign, start_upload(seller, PNG)["upload_id"]):
        for response in (seller.api.post_with_key("/v1/listings", bicycle(images=[wrong])),
                         seller.api.patch(path, {"images": [own, wrong]}),
                         seller.api.put("/v1/me/avatar", {"image": wrong}),
                         post_picture(seller, room, wrong)):
            response.expect_problem(404, "not_found")
    for count in (2, 1000):
        assert seller.api.patch(path, {"images": [own] * count}).status == 422


def test_addresses_expire_and_pictures_last_as_long_as_they_are_shown(start_node):
    node = start_node({"pictures.unused_ms": int(2000 * TIMEOUT_FACTOR),
                       "pictures.upload_ms": int(2000 * TIMEOUT_FACTOR)})
    market = Market(node.http, node.admin)
    seller, ids = market.seller(), []

    def new_picture():
        ids.append(upload(seller, encode(photograph(len(ids), (160, 160))))["id"])
        return ids[-1]

    def served():
        return [one for one in ids if seller.api.get(f"/v1/media/{one}").status == 200]

    late = start_upload(seller, JPEG)
    edited, removed = seller.sell(images=[new_picture()]), seller.sell(images=[new_picture()])
    seller.api.put("/v1/me/avatar", {"image": new_picture()}).expect(200)
    room = market.person("Bea").open_room(edited)
    message = post_picture(seller, room, new_picture()).expect(201)
    new_picture()
    wait_until(lambda: served() == ids[:4], "only the unused picture is deleted", pause=0.2,
               show=lambda: f"{served()} of {ids}")
    send_file(node.http, late, JPEG).expect_problem(403, "forbidden")
    seller.edit(edited, images=[])
    seller.api.delete(f"/v1/listings/{removed['id']}").expect(200)
    seller.api.put("/v1/me/avatar", {"image": None}).expect(200)
    seller.api.delete(f"/v1/rooms/{room['id']}/messages/{message['id']}").expect(200)
    wait_until(lambda: not served(), "all pictures are deleted", pause=0.2)


def decide(moderator, case, decision):
    moderator.post(f"/v1/admin/cases/{case['id']}/claim").expect(200)
    moderator.post_with_key(f"/v1/admin/cases/{case['id']}/decide",
                            {"decision": decision, "policy_ref": "other"}).expect(200)


def take_down(target, reporter, moderator):
    reporter.api.post("/v1/reports", {"target_id": target["id"], "reason": "other"}).expect(204)
    [case] = wait_until(lambda: [one for one in moderator.get_all("/v1/admin/cases")
                                 if one["target"]["id"] == target["id"]], "the case is listed")
    decide(moderator, case, "remove")
    return case


def test_pictures_are_hidden_with_their_only_listing(market, seller, buyer):
    def wait_for_statuses(*expected):
        wait_until(lambda: tuple(buyer.api.get(one["url"]).status for one in (own, shared))
                   == expected, f"the pictures respond with {expected}")

    moderator = market.staff("administrator").api
    own, shared = (upload(seller, encode(photograph(seed))) for seed in (21, 22))
    listing = seller.sell(images=[own["id"], shared["id"]])
    seller.sell(images=[shared["id"]])
    case = take_down(listing, buyer, moderator)
    wait_for_statuses(404, 200)
    assert moderator.get(case["evidence"]["picture_url"]).status == 200
    seller.api.post(f"/v1/cases/{case['id']}/appeal", {"text": "Why?"}).expect(200)
    decide(moderator, case, "approve")
    wait_for_statuses(200, 200)
    take_down(listing, market.person(), moderator)
    wait_for_statuses(404, 200)
    seller.api.delete(f"/v1/listings/{listing['id']}").expect(200)
    wait_for_statuses(404, 200)
    seller.sell(images=[own["id"]])
    wait_for_statuses(200, 200)


def test_a_picture_is_taken_down_and_its_copies_are_recognised(market, seller, buyer):
    image, moderator = photograph(7), market.staff("moderator").api
    picture = upload(seller, encode(image))
    case = take_down(picture, buyer, moderator)
    wait_until(lambda: buyer.api.get(picture["url"]).status == 404, "the picture is hidden")
    assert [one.get(case["evidence"]["picture_url"]).status
            for one in (moderator, seller.api, buyer.api)] == [200, 200, 404]
    assert upload(seller, encode(image))["status"] == "rejected"
    moderator.post_with_key("/v1/admin/rules", {
        "name": "Known", "type": "known_pictures", "applies_to": ["picture"], "action": "block",
        "values": [case["evidence"]["picture_hash"]]}).expect(201)
    assert upload(buyer, encode(image.resize((300, 225)), quality=40))["status"] == "rejected"
    assert upload(buyer, JPEG)["status"] == "approved"


def test_pictures_are_exported_and_deleted_with_their_account(seller, buyer):
    own, same_file = upload(seller, JPEG), upload(buyer, JPEG)
    post_picture(seller, buyer.open_room(seller.sell()), own["id"]).expect(201)
    archive = zipfile.ZipFile(io.BytesIO(seller.api.get("/v1/me/export").body))
    assert download(buyer.api, own) in map(archive.read, archive.namelist())
    seller.api.delete("/v1/me").expect(202)
    wait_until(lambda: buyer.api.get(own["url"]).status == 404, "the picture is deleted", 30)
    download(buyer.api, same_file)
