import { api } from './client';
import type { DangerSign } from './types';

const timeoutMs = 3000;

export const isPrivateData = (sign: DangerSign) => sign === 'contact_data' || sign === 'outside_payment';

/** Returns whether a draft has contact or payment data, and false if the check fails: that must not stop a message. */
export async function hasPrivateData(text: string): Promise<boolean> {
  try {
    const { data } = await api.POST('/v1/text-checks', { body: { text }, signal: AbortSignal.timeout(timeoutMs) });
    return data?.warnings.some(isPrivateData) ?? false;
  } catch {
    return false;
  }
}
