/** The towns and postal codes that the owner has loaded. */
import { api, bodyOf } from './client';

export const placeCountriesQuery = {
  queryKey: ['places', 'countries'],
  queryFn: async () => (await bodyOf(api.GET('/v1/places/countries'))).data,
};

export const placesQuery = (q: string) => ({
  queryKey: ['places', 'beginning with', q],
  queryFn: async () => (q ? (await bodyOf(api.GET('/v1/places', { params: { query: { q } } }))).data : []),
  retry: false,
});
