/** The history of an order, for its page and for the conversation. */
import { api, bodyOf } from '../api/client';
import { formatMoney } from '../texts/format';
import type { Texts } from '../texts/language';

export const historyQuery = (id: string) => ({
  queryKey: ['orders', id, 'events'],
  queryFn: () => bodyOf(api.GET('/v1/orders/{id}/events', { params: { path: { id } } })),
});

export type HistoryEntry = Awaited<ReturnType<ReturnType<typeof historyQuery>['queryFn']>>['data'][number];

export function historyText(t: Texts, { type, amount, cause }: HistoryEntry): string {
  const names = { ...t.orders.statuses, ...t.orders.events };
  const sum = amount ? `: ${formatMoney(amount)}` : '';
  if (cause === 'remainder') return t.orders.stillOwed + sum;
  return names[type] + sum + (cause ? ` (${t.orders.causes[cause]})` : '');
}
