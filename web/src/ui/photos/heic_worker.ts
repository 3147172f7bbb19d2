/**
 * The worker of heic.ts, which calls the C interface of libheif (heif.h). A worker has the content security policy of
 * its own file, so the pages need not allow WebAssembly. It imports no module, because modules have no `importScripts`.
 */
type Libheif = import('libheif-js/libheif-wasm/libheif').MainModule;
type HeicOutcome = import('./heic').HeicOutcome;

declare function importScripts(url: string): void;
declare function libheif(options: { wasmBinary: ArrayBuffer }): Libheif;

class HeifFile {
  private static readonly colourspaceRgb = 1;
  private static readonly chromaInterleavedRgba = 11;
  private static readonly channelInterleaved = 10;

  /** Addresses in the library's memory: of a `heif_error`, and of a result that a function writes. */
  private readonly error: number;
  private readonly result: number;
  private readonly handle: number;

  constructor(
    private readonly heif: Libheif,
    bytes: Uint8Array,
  ) {
    this.error = heif._malloc(12);
    this.result = heif._malloc(4);
    const file = heif._malloc(bytes.length);
    heif.HEAPU8.set(bytes, file);
    const context = heif._heif_context_alloc();
    heif._heif_context_read_from_memory_without_copy(this.error, context, file, bytes.length, 0);
    this.checkError();
    heif._heif_context_get_primary_image_handle(this.error, context, this.result);
    this.checkError();
    this.handle = this.numberAt(this.result);
  }

  private numberAt(address: number): number {
    return this.heif.HEAPU32[address / 4];
  }

  private checkError() {
    if (this.numberAt(this.error) !== 0) throw new Error(`libheif: error ${this.numberAt(this.error)}`);
  }

  pixels(): ImageData {
    const { heif } = this;
    const { colourspaceRgb, chromaInterleavedRgba, channelInterleaved } = HeifFile;
    heif._heif_decode_image(this.error, this.handle, this.result, colourspaceRgb, chromaInterleavedRgba, 0);
    this.checkError();
    const image = this.numberAt(this.result);
    const pixels = new ImageData(heif._heif_image_get_primary_width(image), heif._heif_image_get_primary_height(image));
    const plane = heif._heif_image_get_plane_readonly(image, channelInterleaved, this.result) >>> 0;
    const [stride, rowSize] = [this.numberAt(this.result), 4 * pixels.width];
    for (let row = 0, at = plane; row < pixels.height; ++row, at += stride)
      pixels.data.set(heif.HEAPU8.subarray(at, at + rowSize), row * rowSize);
    return pixels;
  }

  /** Returns undefined for sRGB. */
  colourSpace(): import('./png_colours').ColourSpace | undefined {
    const { heif } = this;
    const size = heif._heif_image_handle_get_raw_color_profile_size(this.handle);
    if (size > 0) {
      const profile = heif._malloc(size);
      heif._heif_image_handle_get_raw_color_profile(this.error, this.handle, profile);
      this.checkError();
      return { profile: heif.HEAPU8.slice(profile, profile + size) };
    }
    heif._heif_image_handle_get_nclx_color_profile(this.error, this.handle, this.result);
    if (this.numberAt(this.error) !== 0) return undefined;
    const nclx = this.numberAt(this.result);
    const [primaries, transfer] = [this.numberAt(nclx + 4), this.numberAt(nclx + 8)];
    // The numbers are those of ITU-T H.273.
    const [srgbPrimaries, unspecified, srgbTransfer] = [1, 2, 13];
    if (primaries === srgbPrimaries || primaries === unspecified) return undefined;
    return { primaries, transfer: transfer === unspecified ? srgbTransfer : transfer };
  }
}

async function loadLibheif(scriptUrl: string, wasmUrl: string): Promise<Libheif> {
  const wasm = fetch(wasmUrl);
  importScripts(scriptUrl);
  return libheif({ wasmBinary: await (await wasm).arrayBuffer() });
}

self.onmessage = async ({ data: { file, scriptUrl, wasmUrl } }: MessageEvent<import('./heic').HeicJob>) => {
  const respond = (outcome: HeicOutcome, transfer: Transferable[] = []) => self.postMessage(outcome, { transfer });
  const heif = await loadLibheif(scriptUrl, wasmUrl).catch(() => undefined);
  if (!heif) return respond('unreachable');
  try {
    const opened = new HeifFile(heif, new Uint8Array(await file.arrayBuffer()));
    const picture = { colourSpace: opened.colourSpace(), pixels: opened.pixels() };
    respond(picture, [picture.pixels.data.buffer]);
  } catch {
    respond('image_damaged');
  }
};
