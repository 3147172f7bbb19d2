/** Decodes a file that a person has chosen. The content decides its type, whatever its name says. */
import { Problem } from '../../api/client';
import type { Size } from './canvas';

/** Browsers take the types of chosen files from their endings, and some know neither HEIC nor AVIF. */
export const acceptedPictures = 'image/*,.heic,.heif,.hif,.avif';

const signatures = {
  'image/jpeg': /^\xff\xd8\xff/,
  'image/png': /^\x89PNG/,
  'image/webp': /^RIFF....WEBP/s,
  'image/heic': /^....ftyp(....)*(hei[cxms]|hev[cx])/s,
};

/** Returns one of the types of `signatures`, or undefined for any other file. */
export async function typeByContent(file: Blob): Promise<string | undefined> {
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 40).arrayBuffer()));
  return Object.entries(signatures).find(([, signature]) => signature.test(start))?.[0];
}

/** Returns the picture upright. It may already be scaled down to fit into `needed`. Close it after use. */
export async function decodePicture(file: Blob, needed: Size): Promise<ImageBitmap> {
  try {
    return await createImageBitmap(file);
  } catch {
    if ((await typeByContent(file)) !== 'image/heic') throw new Problem(415, 'unsupported_media');
    const { decodeHeic } = await import('./heic');
    return decodeHeic(file, needed);
  }
}
