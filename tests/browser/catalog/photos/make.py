"""Writes the HEIC and AVIF files in this folder, which Debian's Pillow cannot encode.

usage: pip install pillow-heif 'pillow>=11.3' && python make.py
"""

import pathlib
import sys

FOLDER = pathlib.Path(__file__).resolve().parent
sys.path.append(str(FOLDER.parents[2] / "process"))

import pillow_heif
from PIL import Image

from harness import colours

# As a phone that is held upright stores a photo: on its side, with the rotation in the metadata.
upright = colours.quarters((240, 320), colours.in_display_p3())
sideways = upright.transpose(Image.ROTATE_90)
exif = Image.Exif()
exif[0x0112] = 6
common = {"exif": exif.tobytes(), "quality": 90}

sideways.save(FOLDER / "profile.avif", icc_profile=colours.display_p3(), **common)
heif = pillow_heif.from_bytes("RGB", sideways.size, sideways.tobytes())
heif.save(FOLDER / "profile.heic", icc_profile=colours.display_p3(), **common)
# Display P3 by its numbers in ITU-T H.273.
heif.save(FOLDER / "numbers.heic", save_nclx_profile=True, color_primaries=12,
          transfer_characteristics=13, matrix_coefficients=6, full_range_flag=1, **common)
