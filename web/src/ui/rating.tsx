import type { Listing } from '../api/types';
import { currentLanguage, useTexts } from '../texts/language';

/** The average and the number of a person's reviews, to follow the name. */
export function Rating({ of }: { of?: Listing['seller']['rating'] }) {
  const t = useTexts();
  if (!of) return null;
  const average = of.avg.toLocaleString(currentLanguage(), { minimumFractionDigits: 1, maximumFractionDigits: 1 });
  return (
    <span role="img" aria-label={t.reviews.rating({ average, count: of.count })}>
      {` ★\u00a0${average}\u00a0(${of.count})`}
    </span>
  );
}
