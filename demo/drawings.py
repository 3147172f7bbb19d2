"""Paints the pictures of the listings from content/drawings.toml, which explains its notation.

    drawings.py FILE    writes all of them on one sheet
"""

import dataclasses
import io
import math
import pathlib
import re
import sys
import tomllib
import zlib
from collections.abc import Iterator

from PIL import Image, ImageColor, ImageDraw

SOURCE = tomllib.loads((pathlib.Path(__file__).parent / "content/drawings.toml").read_text("utf-8"))
WIDTH, HEIGHT = 480, 640  # a node would encode a wider picture in one more size
OVERSAMPLING = 2  # Pillow does not smooth edges
Colour = tuple[int, ...]


@dataclasses.dataclass(frozen=True)
class Shape:
    points: list[complex]  # x + yj
    colour: Colour
    line_width: float  # 0: an area

    def placed(self, offset: complex, factor: complex = 1) -> "Shape":
        """Returns a copy that is scaled and turned by `factor`, and then moved."""
        points = [point * factor + offset for point in self.points]
        return Shape(points, self.colour, self.line_width * abs(factor))

    def mirrored(self) -> "Shape":
        return dataclasses.replace(self, points=[100 - point.conjugate() for point in self.points])


def mix(colour: Colour, grey: int, share: float) -> Colour:
    return tuple(round(part + (grey - part) * share) for part in colour)


def read_colour(word: str, own: Colour) -> Colour:
    name = word.rstrip("+-")
    colour = own if name == "own" else ImageColor.getrgb(SOURCE["colours"][name])
    return mix(mix(colour, 255, 0.25 * word.count("+")), 0, 0.18 * word.count("-"))


def direction(degrees: float) -> complex:
    return complex(math.cos(math.radians(degrees)), math.sin(math.radians(degrees)))


def oval(x: float, y: float, radius: float, radius_y: float = 0) -> list[complex]:
    return [complex(x + radius * unit.real, y + (radius_y or radius) * unit.imag)
            for unit in map(direction, range(0, 361, 9 if radius > 5 else 24))]


def box(x: float, y: float, width: float, height: float, radius: float = 0) -> list[complex]:
    left, top, right, bottom = x + radius, y + radius, x + width - radius, y + height - radius
    corners = (right, bottom), (left, bottom), (left, top), (right, top)
    points = [complex(*corner) + radius * direction(90 * number + angle)
              for number, corner in enumerate(corners)
              for angle in (range(0, 91, 15) if radius else [0])]
    return [*points, points[0]]


def path(text: str) -> list[complex]:
    points: list[complex] = []
    for command, arguments in re.findall(r"([A-Z])([^A-Z]*)", text):
        numbers = [float(word) for word in arguments.split()]
        pairs = list(map(complex, numbers[::2], numbers[1::2]))
        if command == "H":
            points.append(complex(numbers[0], points[-1].imag))
        elif command == "V":
            points.append(complex(points[-1].real, numbers[0]))
        elif command == "Q":
            for control, end in zip(pairs[::2], pairs[1::2], strict=True):
                start = points[-1]
                points += [(1 - t) ** 2 * start + 2 * t * (1 - t) * control + t * t * end
                           for t in (step / 10 for step in range(1, 11))]
        elif command == "S":
            points += [100 - point.conjugate() for point in reversed(points)]
        else:
            points += pairs
    return points


def read_part(name: str, own: Colour, x: float = 0, y: float = 0, scale: float = 1,
              degrees: float = 0) -> list[Shape]:
    return [shape.placed(complex(x, y), scale * direction(degrees))
            for shape in read_drawing(SOURCE["parts"][name], own)]


def read_figure(text: str, colour: Colour, line_width: float) -> list[Shape]:
    if text.startswith("M"):
        return [Shape(path(one), colour, line_width) for one in re.findall("M[^M]*", text)]
    name, *words = text.split()
    numbers = [float(word) for word in words]
    if name in SOURCE["parts"]:
        return read_part(name, colour, *numbers)
    if name not in ("box", "oval"):
        raise ValueError(f"drawings.toml has no part with the name {name}")
    return [Shape(box(*numbers) if name == "box" else oval(*numbers), colour, line_width)]


def read_drawing(text: str, own: Colour = ()) -> Iterator[Shape]:
    for statement in re.split(r"[;\n]", text.strip()):
        pen, rest = statement.split(maxsplit=1)
        colour, _, line_width = pen.partition("/")
        figure, *repeats = rest.removesuffix("|").split("*")
        shapes = read_figure(figure, read_colour(colour, own), float(line_width or 0))
        for count, x, y in map(str.split, repeats):
            step = complex(float(x), float(y))
            shapes = [shape.placed(n * step) for n in range(int(count)) for shape in shapes]
        yield from shapes
        if rest.endswith("|"):
            yield from map(Shape.mirrored, shapes)


def paint_shape(canvas: ImageDraw.ImageDraw, shape: Shape) -> None:
    points = [(point.real, point.imag) for point in shape.points]
    if not shape.line_width:
        canvas.polygon(points, shape.colour)
        canvas.line([*points, points[0]], mix(shape.colour, 0, 0.2), 3)
        return
    canvas.line(points, shape.colour, round(shape.line_width))
    radius = max(0, shape.line_width / 2 - 1)
    for x, y in points:  # round joints and ends
        canvas.ellipse((x - radius, y - radius, x + radius, y + radius), shape.colour)


def paint(title: str, zoom: float = 1, focus: complex = 0) -> Image.Image:
    """Fits the drawing into the picture. A detail has a `zoom` above 1, and its middle at `focus`,
    in widths of the picture from the middle of the drawing."""
    shapes = list(read_drawing(SOURCE["listings"][title]))
    xs = [point.real for shape in shapes for point in shape.points]
    ys = [point.imag for shape in shapes for point in shape.points]
    corner, size = complex(min(xs), min(ys)), complex(max(xs) - min(xs), max(ys) - min(ys))
    width, height = WIDTH * OVERSAMPLING, HEIGHT * OVERSAMPLING
    scale = zoom * min(0.82 * width / size.real, 0.7 * height / size.imag)
    middle = complex(width / 2, height / 2) - focus * zoom * width
    floor, reach = middle.imag + size.imag * scale / 2, 0.48 * size.real * scale

    walls = SOURCE["walls"]
    wall = ImageColor.getrgb(walls[zlib.crc32(title.encode()) % len(walls)])
    picture = Image.new("RGB", (width, height), wall)
    canvas = ImageDraw.Draw(picture)
    canvas.rectangle((0, floor - 90, width, floor + height), mix(wall, 255, 0.4))
    canvas.ellipse((middle.real - reach, floor - 18, middle.real + reach, floor + 26),
                   mix(wall, 0, 0.06))
    for shape in shapes:
        paint_shape(canvas, shape.placed(middle - (corner + size / 2) * scale, scale))
    return picture.reduce(OVERSAMPLING)


def paint_jpeg(title: str, zoom: float = 1, focus: complex = 0) -> bytes:
    file = io.BytesIO()
    paint(title, zoom, focus).save(file, "JPEG", quality=95, subsampling=0)
    return file.getvalue()


def paint_sheet(columns: int = 12) -> Image.Image:
    pictures = [paint(title).reduce(3) for title in SOURCE["listings"]]
    width, height = pictures[0].size
    sheet = Image.new("RGB", (columns * width, math.ceil(len(pictures) / columns) * height))
    for number, picture in enumerate(pictures):
        sheet.paste(picture, (number % columns * width, number // columns * height))
    return sheet


if __name__ == "__main__":
    paint_sheet().save(sys.argv[1] if len(sys.argv) == 2 else sys.exit(__doc__))
