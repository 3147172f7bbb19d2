import { api, bodyOf } from '../../../api/client';
import { queryClient } from '../../../api/queries';
import type { components } from '../../../api/schema';

export const servicesQuery = {
  queryKey: ['connected services'],
  queryFn: () => bodyOf(api.GET('/v1/admin/market/connections')),
};

export type ServiceList = Awaited<ReturnType<typeof servicesQuery.queryFn>>;
export type Service = ServiceList['data'][number];
/** Stripe's live keys and test keys have one form. */
export type FormName = Exclude<Service['service'], 'stripe_test'>;
export type Outcome = components['schemas']['connection_outcome'];

/** The checklist, the banner and the backups depend on the services, too, but the page does not wait for them. */
export function reloadServices() {
  void queryClient.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== servicesQuery.queryKey[0] });
  return queryClient.invalidateQueries(servicesQuery);
}

export async function actOn({ service }: Service, action: 'check' | 'cancel' | 'remove') {
  await bodyOf(api.POST(`/v1/admin/market/connections/{service}/${action}`, { params: { path: { service } } }));
  await reloadServices();
}
