/**
 * Decodes HEIC with libheif, for browsers that cannot. The library is under the LGPL, so its two files are served
 * unchanged and stay out of our bundles.
 */
import scriptUrl from 'libheif-js/libheif-wasm/libheif.js?url';
import wasmUrl from 'libheif-js/libheif-wasm/libheif.wasm?url';

import { Problem } from '../../api/client';
import { draw, encode, fitInto, type Size } from './canvas';
import { type ColourSpace, withColourSpace } from './png_colours';

export interface HeicJob {
  file: Blob;
  scriptUrl: string;
  wasmUrl: string;
}

/** The picture as the file codes it: upright, but not converted to sRGB. */
export interface HeicPicture {
  pixels: ImageData;
  colourSpace?: ColourSpace;
}

export type HeicOutcome = HeicPicture | 'image_damaged' | 'unreachable';

/** Each file has a worker of its own, because WebAssembly never gives memory back. */
async function runWorker(file: Blob): Promise<HeicPicture> {
  const worker = new Worker(new URL('./heic_worker.ts', import.meta.url));
  const outcome = await new Promise<HeicOutcome>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = () => resolve('unreachable');
    worker.postMessage({ file, scriptUrl, wasmUrl } satisfies HeicJob);
  });
  worker.terminate();
  if (typeof outcome === 'string') throw new Problem(0, outcome);
  return outcome;
}

export async function decodeHeic(file: Blob, needed: Size): Promise<ImageBitmap> {
  const { pixels, colourSpace } = await runWorker(file);
  const picture = await createImageBitmap(pixels);
  if (!colourSpace) return picture;
  // Browsers apply a colour profile only while they decode a file.
  const scaled = draw(picture, fitInto(picture, needed));
  picture.close();
  return createImageBitmap(await withColourSpace(await encode(scaled, 'image/png'), colourSpace));
}
