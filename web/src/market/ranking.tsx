/** Explains the order of search results. It must stay true to search/scoring.hpp and the auction of sponsored places. */
import '../staff/case.css';

import { useTexts } from '../texts/language';
import { Page } from '../ui/page';
import { useStorefront } from './storefront';

export default function Ranking() {
  const { ranking: t, browse } = useTexts();
  const { auctions, extras, safeguards } = useStorefront();
  return (
    <Page title={browse.howRanked} width="narrow">
      <div className="case-file explanation">
        <p>{t.intro}</p>
        <h2>{browse.sortings.relevance}</h2>
        <p>{t.matchIntro}</p>
        <ol>
          {Object.values(t.match).map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ol>
        <h2>{t.otherTitle}</h2>
        <p>{t.other}</p>
        {auctions && <p>{t.endsSoon}</p>}
        {safeguards.mixed_pages && <p>{t.mixed}</p>}
        <h2>{t.sponsoredTitle}</h2>
        <p>{t.sponsored}</p>
        <p>{t.auction}</p>
        {extras && <p>{t.featured({ count: extras.featured_per_page })}</p>}
        {extras && <p>{t.bump}</p>}
        <h2>{t.notTitle}</h2>
        <p>{t.not}</p>
      </div>
    </Page>
  );
}
