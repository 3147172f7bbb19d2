/** Everything that a moderator reads before a decision: the author, the content, the reports and the past. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { personQuery } from '../api/queries';
import type { Case } from '../api/types';
import { categoryName } from '../catalog/category';
import { PersonMark } from '../community/marks';
import { colon, formatDate, formatMoney, formatRecent } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Rating } from '../ui/rating';
import { usePages } from '../ui/rows';
import { readableContent } from './case_names';
import { CaseFacts } from './case_parts';
import { PersonsPast } from './past';

export function CaseFile({ shown }: { shown: Case }) {
  const t = useToolTexts().moderation;
  const { id, author, target, evidence } = shown;
  return (
    <div className="case-file">
      <div>
        <h2 className="case-author">
          <Link to={`/staff/people/${author.id}`}>{author.display_name || author.id}</Link>
        </h2>
        <AuthorFacts id={author.id} />
      </div>
      <CaseFacts shown={shown}>
        {target.kind === 'listing' && <ListingFacts id={id} />}
        {shown.copies > 0 && <Copies shown={shown} />}
      </CaseFacts>
      <Notices shown={shown} />
      {evidence.picture_hash && (
        <p className="quiet">
          {t.pictureHash}
          {colon()} <code>{evidence.picture_hash}</code>
        </p>
      )}
      <PersonsPast id={author.id} except={id} />
    </div>
  );
}

function AuthorFacts({ id }: { id: string }) {
  const { caseDesk: t, staff } = useToolTexts();
  const params = { path: { id } };
  const account = useQuery({
    queryKey: ['past', 'account', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/users/{id}', { params })),
    staleTime: 0,
  }).data;
  const profile = useQuery(personQuery(id)).data;
  return (
    <p className="quiet case-author">
      {account && `${staff.standings[account.standing]} · ${t.memberSince({ day: formatDate(account.created_at) })} `}
      <Rating of={profile?.rating} /> <PersonMark id={id} />
    </p>
  );
}

function ListingFacts({ id }: { id: string }) {
  const t = useToolTexts().moderation;
  const { data } = useQuery({
    queryKey: ['case listing', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/cases/{id}/listing', { params: { path: { id } } })),
    staleTime: 0,
  });
  if (!data) return null;
  return (
    <div className="case-listing">
      <strong>{formatMoney(data.price)}</strong>
      <span className="quiet">{categoryName(data.category)}</span>
      {data.images.length > 1 && (
        <div>
          {data.images.slice(1).map((image) => (
            <img key={image} src={`/v1/media/${image}/review`} alt={t.kinds.picture} loading="lazy" />
          ))}
        </div>
      )}
    </div>
  );
}

/** Equal copies are shown once, with their number. */
function Copies({ shown: { id, version } }: { shown: Case }) {
  const { caseDesk: t, moderation } = useToolTexts();
  const query = usePages(['case copies', id, version], (cursor) =>
    bodyOf(api.GET('/v1/admin/cases/{id}/copies', { params: { path: { id }, query: { cursor, limit: 100 } } })),
  );
  const groups = new Map<string, Case & { count: number }>();
  for (const copy of query.data ?? []) {
    const { target, evidence } = copy;
    const key = JSON.stringify([target.kind, target.content_status, evidence.text, evidence.picture_url]);
    groups.set(key, { ...copy, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  return (
    <div>
      <Load query={query}>
        {() => (
          <ul>
            {[...groups].map(([key, { id, count, target, evidence }]) => (
              <li key={key} className="case-quote">
                <p className="quiet">
                  {count} × {moderation.kinds[target.kind]} ·{' '}
                  {target.content_status === 'approved' ? t.copyVisible : t.copyHeld}
                </p>
                {evidence.picture_url && (
                  <img src={evidence.picture_url} alt={moderation.kinds.picture} loading="lazy" />
                )}
                <p className="written">{readableContent(target.kind, evidence.text)}</p>
                {target.kind === 'listing' && <ListingFacts id={id} />}
              </li>
            ))}
          </ul>
        )}
      </Load>
      <More query={query} />
    </div>
  );
}

export function useNotices({ id, version }: Case) {
  return usePages(['case notices', id, version], (cursor) =>
    bodyOf(api.GET('/v1/admin/cases/{id}/notices', { params: { path: { id }, query: { cursor } } })),
  );
}

function Notices({ shown }: { shown: Case }) {
  const { caseDesk: t, moderation, support } = useToolTexts();
  const query = useNotices(shown);
  return (
    <>
      {query.data?.map((one) => (
        <div key={one.id}>
          <strong>
            {one.name ? t.noticeBy({ name: one.name }) : t.anonymousNotice}
            {colon()} {moderation.policies[one.reason]}
          </strong>
          {one.is_child_abuse && <ProblemNote>{t.childAbuse}</ProblemNote>}
          <p className="written">{one.explanation}</p>
          <p className="quiet">
            {[one.email && support.unconfirmed({ email: one.email }), formatRecent(one.received_at)]
              .filter(Boolean)
              .join(' · ')}
          </p>
        </div>
      ))}
      <ProblemNote error={query.error} />
      <More query={query} />
    </>
  );
}
