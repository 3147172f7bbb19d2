"""Makes colour profiles (ICC.1:2001-04) and pictures with known colours. Little CMS, which Pillow
contains, is the reference for what a profile means."""

import io
import itertools
import struct

from PIL import Image, ImageCms

# In sRGB: top left, top right, bottom left, bottom right.
COLOURS = [(40, 160, 60), (200, 40, 40), (40, 60, 200), (230, 200, 60)]
D50 = (0.9642, 1.0, 0.8249)


def fixed(*numbers):
    return b"".join(struct.pack(">i", round(number * 65536)) for number in numbers)


def tag(kind, content):
    return kind + bytes(4) + content


def make_profile(device, space, connection, tags):
    """`tags` has pairs of a name and its content. Tags with the same content share their bytes."""
    tags = [(b"wtpt", tag(b"XYZ ", fixed(*D50))), *tags]
    start, data, places = 132 + 12 * len(tags), b"", {}
    for _, content in tags:
        if content not in places:
            places[content] = start + len(data)
            data += content + bytes(-len(content) % 4)
    header = struct.pack(">I4xI4s4s4s6H4s28x12s48x", start + len(data), 0x02400000, device, space,
                         connection, 2020, 1, 1, 0, 0, 0, b"acsp", fixed(*D50))
    table = b"".join(struct.pack(">4sII", name, places[one], len(one)) for name, one in tags)
    return header + struct.pack(">I", len(tags)) + table + data


def curve(function):
    values = (round(65535 * function(step / 255)) for step in range(256))
    return tag(b"curv", struct.pack(">I256H", 256, *values))


def display_p3(more_tags=()):
    srgb = curve(lambda x: x / 12.92 if x <= 0.04045 else ((x + 0.055) / 1.055) ** 2.4)
    primaries = {b"r": (0.51512, 0.2412, -0.00105), b"g": (0.29198, 0.69225, 0.04189),
                 b"b": (0.1571, 0.06657, 0.78407)}
    return make_profile(b"mntr", b"RGB ", b"XYZ ", [
        *((name + b"XYZ", tag(b"XYZ ", fixed(*xyz))) for name, xyz in primaries.items()),
        *((name + b"TRC", srgb) for name in primaries), *more_tags])


def linear_grey():
    return make_profile(b"mntr", b"GRAY", b"XYZ ", [(b"kTRC", curve(lambda x: x))])


def press():
    """Returns the profile of an invented printing press, in which each ink moves Lab evenly."""
    def lab(c, m, y, k):
        return (round(652.8 * (100 - 25 * c - 30 * m - 5 * y - 35 * k)),
                256 * (128 - 25 * c + 50 * m - 5 * y), 256 * (128 - 30 * c - 3 * m + 55 * y))

    unchanged = struct.pack(">2H", 0, 65535)
    corners = b"".join(struct.pack(">3H", *lab(*inks))
                       for inks in itertools.product((0, 1), repeat=4))
    table = (bytes([4, 3, 2, 0]) + fixed(1, 0, 0, 0, 1, 0, 0, 0, 1) + struct.pack(">2H", 2, 2)
             + 4 * unchanged + corners + 3 * unchanged)
    return make_profile(b"prtr", b"CMYK", b"Lab ", [(b"A2B0", tag(b"mft2", table))])


def convert(image, source=None, target=None):
    """Converts between two profiles. None stands for sRGB."""
    profiles = (io.BytesIO(one) if one else ImageCms.createProfile("sRGB")
                for one in (source, target))
    relative_colorimetric = 1
    return ImageCms.profileToProfile(image, *profiles, relative_colorimetric, "RGB")


def quarters(size, colours=COLOURS, mode="RGB"):
    """Returns a picture with one colour in each quarter."""
    cells = Image.new(mode, (2, 2))
    cells.putdata(colours)
    return cells.resize(size, Image.NEAREST)


def in_display_p3(colours=COLOURS):
    return colours_of(convert(quarters((2, 2), colours), target=display_p3()))


def colours_of(image):
    """Returns the colour in the middle of each quarter."""
    image = image.convert("RGB")
    return [image.getpixel((image.width * x // 4, image.height * y // 4))
            for y in (1, 3) for x in (1, 3)]


def assert_colours(image, expected=COLOURS, tolerance=5):
    found = colours_of(image)
    pairs = zip(itertools.chain(*found), itertools.chain(*expected), strict=True)
    assert max(abs(one - other) for one, other in pairs) <= tolerance, f"{found} for {expected}"
