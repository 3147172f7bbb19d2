/** The three requests of the upload of a picture. */
import { api, bodyOf, keyed, Problem } from '../../api/client';

const retryWaitsMs = [1000, 2000, 4000];

async function sha256(file: Blob): Promise<string> {
  if (!isSecureContext) throw new Problem(400, 'needs_https');
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

interface Address {
  url: string;
  headers: Record<string, string>;
}

/** Uses XMLHttpRequest, because `fetch` does not report the progress of a request's body. */
function sendFile({ url, headers }: Address, file: Blob, onProgress: (part: number) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('PUT', url);
    request.responseType = 'json';
    request.timeout = 600_000;
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
    request.upload.onprogress = ({ loaded }) => onProgress(loaded / file.size);
    request.onloadend = () => {
      const { status, response } = request;
      const meta = { ...response?.meta, retry_after_ms: response?.retry_after_ms };
      // After an attempt whose response was lost, the shop answers 410 and a bucket 412.
      if ([200, 410, 412].includes(status)) resolve();
      else reject(new Problem(status, response?.code ?? 'unreachable', response?.detail, [], meta));
    };
    request.send(file);
  });
}

async function withRetries<T>(step: () => Promise<T>): Promise<T> {
  for (const waitMs of retryWaitsMs) {
    try {
      return await step();
    } catch (error) {
      if (error instanceof Problem && error.status > 0 && error.status < 500) throw error;
      await new Promise((resolve) => setTimeout(resolve, waitMs));
    }
  }
  return step();
}

/**
 * Uploads a result of `preparePhoto`, and returns the id of the stored picture. `onProgress` gets the sent part of the
 * file, from 0 to 1.
 */
export async function uploadPicture(file: Blob, onProgress: (part: number) => void): Promise<string> {
  const body = { content_type: file.type, bytes: file.size, sha256: await sha256(file) };
  const upload = await bodyOf(api.POST('/v1/uploads', { params: { header: keyed }, body }));
  await withRetries(() => sendFile(upload, file, onProgress));
  const params = { path: { id: upload.upload_id } };
  const picture = await withRetries(() => bodyOf(api.POST('/v1/uploads/{id}/complete', { params, body: {} })));
  if (picture.status === 'rejected') throw new Problem(422, 'picture_rejected');
  return picture.id;
}
