/** Turns any picture that the browser can show, SVG too, into a small PNG, JPEG or WebP file without metadata. */

/** The limit of `POST /v1/admin/market/pictures`. */
const bytesMax = 512_000;
/** An opaque picture whose PNG is larger than this is taken for a photo. */
const drawingBytesMax = 100_000;

async function decode(file: File): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

function draw(image: HTMLImageElement, longerSide: number, isSquare: boolean): CanvasRenderingContext2D {
  // Some browsers report no size for an SVG that has only a viewBox.
  const ratio = image.naturalWidth / image.naturalHeight || 1;
  const width = Math.ceil(longerSide * Math.min(1, ratio));
  const height = Math.ceil(longerSide / Math.max(1, ratio));
  const canvas = document.createElement('canvas');
  canvas.width = isSquare ? Math.max(width, height) : width;
  canvas.height = isSquare ? canvas.width : height;
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (canvas.width - width) / 2, (canvas.height - height) / 2, width, height);
  return context;
}

function hasTransparency(context: CanvasRenderingContext2D): boolean {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return true;
  return false;
}

/** Prefers PNG and JPEG, which all mail programs show. */
async function encode(context: CanvasRenderingContext2D): Promise<Blob> {
  const as = (type: string) =>
    new Promise<Blob>((resolve, reject) =>
      context.canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('empty canvas'))), type, 0.85),
    );
  const png = await as('image/png');
  if (png.size <= drawingBytesMax) return png;
  if (!hasTransparency(context)) return as('image/jpeg');
  return png.size <= bytesMax ? png : as('image/webp');
}

/**
 * The longer side of the result has at most `pixels`. A square result has exactly that size, with transparent margins.
 * Fails if the file is no picture.
 */
export async function encodePicture(file: File, pixels: number, isSquare: boolean): Promise<Blob> {
  const image = await decode(file);
  const mayGrow = isSquare || file.type === 'image/svg+xml';
  let longerSide = mayGrow ? pixels : Math.min(pixels, Math.max(image.naturalWidth, image.naturalHeight));
  for (; ; longerSide = Math.floor(longerSide * 0.8)) {
    const encoded = await encode(draw(image, longerSide, isSquare));
    if (encoded.size <= bytesMax) return encoded;
  }
}
