import { useQuery } from '@tanstack/react-query';

import { personQuery } from '../api/queries';
import { tintOf } from './listing';
import { Photo } from './photo';

/** A person's picture, or else the first letter of the name on a colour that belongs to the person. */
export function Avatar({ id, name }: { id: string; name: string }) {
  const { data } = useQuery({ ...personQuery(id), enabled: !!id, staleTime: 60_000 });
  return (
    <span className={`avatar ${tintOf(id)}`} aria-hidden="true">
      <Photo id={data?.avatar} sizes="5rem">
        {[...name][0]?.toUpperCase()}
      </Photo>
    </span>
  );
}
