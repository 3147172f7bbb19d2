/** The people whom one has blocked, one's restrictions, and the cases about one's own content. */
import './case.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { formatRecent } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { BlockButton, blocksQuery, useBlockEffect } from '../ui/moderation';
import { BackLink, Load, Page } from '../ui/page';
import { Rows, usePages } from '../ui/rows';
import { readableContent } from './case_names';
import { RestrictionSummary } from './restriction_parts';

export default function Cases() {
  const { moderation: t, account } = useTexts();
  const blocks = useQuery(blocksQuery);
  const blockEffect = useBlockEffect();
  const cases = usePages(['cases'], (cursor) => bodyOf(api.GET('/v1/cases', { params: { query: { cursor } } })), {
    refetchInterval: 5000,
  });
  return (
    <Page title={t.title} width="narrow" above={<BackLink to="/account" name={account.title} />}>
      <OwnRestrictions />
      <section>
        <h2>{t.blockedPeople}</h2>
        <p>{blockEffect}</p>
        <Load query={blocks}>
          {({ data }) =>
            data.length === 0 ? (
              <p className="quiet">{t.noBlocks}</p>
            ) : (
              <ul className="rows">
                {data.map(({ id, display_name }) => (
                  <li key={id} className="row">
                    <Link className="case-row" to={`/people/${id}`}>
                      {display_name || id}
                    </Link>
                    <BlockButton id={id} />
                  </li>
                ))}
              </ul>
            )
          }
        </Load>
      </section>
      <section>
        <h2>{t.yourContent}</h2>
        <Rows query={cases} none={t.noCases}>
          {({ id, evidence, target, status, changed_at }) => (
            <li key={id}>
              {' '}
              <Link className="row" to={`/cases/${id}`}>
                <span className="case-row">
                  <strong>{readableContent(target.kind, evidence.text) || t.kinds[target.kind]}</strong>
                  <span className="quiet">
                    {t.kinds[target.kind]} · {textOf(t.statuses, status)} · {formatRecent(changed_at)}
                  </span>
                </span>
              </Link>
            </li>
          )}
        </Rows>
      </section>
    </Page>
  );
}

function OwnRestrictions() {
  const t = useTexts().restrictions;
  const query = usePages(['restrictions'], (cursor) =>
    bodyOf(api.GET('/v1/restrictions', { params: { query: { cursor } } })),
  );
  if (!query.data?.length) return null;
  return (
    <section>
      <h2>{t.list}</h2>
      <Rows query={query}>
        {(one) => (
          <li key={one.id}>
            <Link className="row" to={`/restrictions/${one.id}`}>
              <RestrictionSummary shown={one} />
            </Link>
          </li>
        )}
      </Rows>
    </section>
  );
}
