"""Makes picture files and uploads them."""

import hashlib
import io
import pathlib
import random
import re
from urllib.parse import urlsplit

from PIL import Image, ImageChops

from harness.client import Client


def encode(image, kind="JPEG", **options):
    file = io.BytesIO()
    image.save(file, kind, **options)
    return file.getvalue()


def decode(file):
    image = Image.open(io.BytesIO(file))
    image.load()
    return image


def photograph(seed=0, size=(640, 480), grain=80, mode="RGB"):
    """Returns random patches of colour, each `grain` pixels wide."""
    cells = size[0] // grain, size[1] // grain
    colours = random.Random(seed).randbytes(cells[0] * cells[1] * len(mode))
    return Image.frombytes(mode, cells, colours).resize(size)


def grainy_photograph(size=(4032, 3024)):
    """Returns shapes of all sizes under a sensor's noise. At 12 megapixels and quality 90, its JPEG
    has about 3 MB, like that of a phone."""
    image = photograph(1, size, 400)
    for grain, weight in (100, 0.3), (24, 0.2), (6, 0.12):
        image = Image.blend(image, photograph(grain, size, grain, "L").convert("RGB"), weight)
    noise = photograph(2, size, 1, "L").point(lambda value: value // 20).convert("RGB")
    return ImageChops.add(image, noise, offset=-6)


def peak_memory_mb(node):
    status = pathlib.Path(f"/proc/{node.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1000


def description(file, content_type="image/jpeg"):
    return {"content_type": content_type, "bytes": len(file),
            "sha256": hashlib.sha256(file).hexdigest()}


def start_upload(person, file, content_type="image/jpeg"):
    return person.api.post_with_key("/v1/uploads", description(file, content_type)).expect(201)


def send_file(address, started, file, method="PUT"):
    """Sends a file without credentials to the node at `address`, or to the upload's bucket."""
    url = urlsplit(started["url"])
    client, target = Client(url.netloc or address), f"{url.path}?{url.query}"
    try:
        if url.netloc:
            return client.exchange(method, target, file, started["headers"])
        headers = {name.title(): value for name, value in started["headers"].items()}
        return client.call(method, target, file, headers=headers)
    finally:
        client.close()


def complete(person, started):
    return person.api.post(f"/v1/uploads/{started['upload_id']}/complete")


def upload(person, file, content_type="image/jpeg"):
    started = start_upload(person, file, content_type)
    sent = send_file(person.market.http, started, file)
    assert sent.status == 200, sent
    return complete(person, started).expect(200)


def download(client, picture, width=1600, accept="*/*"):
    response = client.get(f"{picture['url']}?width={width}", headers={"Accept": accept})
    assert response.status == 200, response
    return response.body


def qr_code(side: int = 232) -> Image.Image:
    """Returns the QR code of "pay.example", black on white, with its margin."""
    rows = [0x1fd87f, 0x104e41, 0x17475d, 0x174a5d, 0x17555d, 0x105441, 0x1fd57f, 0x000a00,
            0x0fe931, 0x1a30f5, 0x02da8e, 0x158f8c, 0x0e63e8, 0x001433, 0x1fd30e, 0x1056a7,
            0x175d71, 0x1751d8, 0x175100, 0x105b8c, 0x1fc742]
    code = Image.new("L", (29, 29), 255)
    for y, row in enumerate(rows):
        for x, bit in enumerate(f"{row:021b}"):
            code.putpixel((x + 4, y + 4), 0 if bit == "1" else 255)
    return code.resize((side, side), Image.NEAREST)
