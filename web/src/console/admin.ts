/** Client of the admin listener. The token is no cookie, so another site cannot act as the operator. */
import { QueryClient, useQuery } from '@tanstack/react-query';

import { useAction } from '../ui/action';

export const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false, networkMode: 'always' } } });

export class TokenNeeded extends Error {}
export class Conflict extends Error {}

export async function call<T>(path: string, method = 'GET', body?: object): Promise<T> {
  const headers = new Headers();
  const token = sessionStorage.getItem('admin_token');
  if (token) headers.set('Authorization', `Bearer ${token}`);
  if (body) headers.set('Content-Type', 'application/json');
  const signal = AbortSignal.timeout(15_000);
  const response = await fetch(path, { method, headers, body: JSON.stringify(body), signal }).catch(() => {
    throw new Error('This node does not respond.');
  });
  if (response.status === 401) throw new TokenNeeded(token ? 'This is not the admin token.' : '');
  const content = await (response.headers.get('Content-Type')?.includes('json') ? response.json() : response.text());
  if (response.status === 409) throw new Conflict(content.detail);
  if (!response.ok) throw new Error(content.errors?.[0]?.detail ?? content.detail ?? `Status ${response.status}`);
  return content;
}

export const pollMs = 1000;

export const useAdmin = <T>(path: string, refetchInterval?: number) =>
  useQuery({ queryKey: [path], queryFn: () => call<T>(path), refetchInterval });

/** Sends a command, then loads everything on the page again. */
export const useCommand = () =>
  useAction(async (request: Parameters<typeof call>) => {
    await call(...request);
    await queryClient.invalidateQueries();
  });
