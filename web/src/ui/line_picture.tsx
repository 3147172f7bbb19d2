import { useQuery } from '@tanstack/react-query';

import { listingQuery } from '../api/queries';
import { Picture } from './listing';

/** The picture of a listing of which only the id is known, as in carts and orders. */
export function LinePicture({ id }: { id: string }) {
  const { data } = useQuery({ ...listingQuery(id), staleTime: 5 * 60_000, retry: false });
  return <Picture category={data?.category ?? 'other'} id={id} images={data?.images} />;
}
