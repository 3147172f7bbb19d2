/** Turns an entry of the audit log into a sentence. The entry has only ids; the names are looked up here. */
import { Fragment, type ReactNode } from 'react';

import type { components } from '../../api/schema';
import { formatMoney } from '../../texts/format';
import type { ToolTexts } from '../../texts/keys';
import { textOf } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';
import { Subject } from './subject';

type Entry = components['schemas']['audit_log_entry'];
type Sentence = string | ((values: Record<string, string>) => string);

/**
 * Returns the key below `desks.audit` of the sentence for an action of the audit log. Staff and operators share theirs:
 * "POST /v1/admin/users/{id}/ban" has `post_users_ban`, and "user.roles_set" has `user_roles_set`.
 */
const sentenceKey = (action: string) =>
  action
    .replace(/ (\/v1)?(\/admin)?/, '')
    .replace(/\/\{\w+\}/g, '')
    .replace(/\W/g, '_')
    .toLowerCase();

/** Reads a detail such as "EUR, provider -4000, payment pay_… 4000". */
function postingsOf(detail: string) {
  const [currency = '', ...postings] = detail.split(', ');
  return postings.map((one) => {
    const words = one.split(' ');
    return {
      account: words[0]!,
      owner: words.length > 2 ? words[1] : undefined,
      amount: Number(words.at(-1)),
      currency,
    };
  });
}

function creditedSum(detail: string) {
  const postings = postingsOf(detail);
  const amount = postings.reduce((sum, one) => sum + Math.max(one.amount, 0), 0);
  return postings[0] ? formatMoney({ amount, currency: postings[0].currency }) : '';
}

/** Translates the roles or the standing in a detail. */
function detailInWords({ staff, desks }: ToolTexts, detail: string) {
  const words = { ...staff.roleNames, ...staff.standings, ...staff.reasons, none: desks.noRoles };
  return detail.replace(/\w+/g, (word) => textOf(words, word) ?? word);
}

export function AuditSentence({ entry: { action, actor_id, subject_id, detail } }: { entry: Entry }) {
  const t = useToolTexts();
  const isMoney = action.startsWith('ledger.');
  const parts: Record<string, ReactNode> = {
    actor: actor_id ? <Subject id={actor_id} /> : t.desks.anOperator,
    subject: <Subject id={subject_id} />,
    name: <Subject id={subject_id} isBare />,
    action: <code>{action}</code>,
    amount: isMoney && <strong>{creditedSum(detail)}</strong>,
    detail: detailInWords(t, detail),
  };
  const sentences = t.desks.audit as unknown as Record<string, Sentence>;
  const fallback = isMoney ? 'otherMoney' : action.startsWith('GET ') ? 'otherDownload' : 'other';
  const sentence = sentences[sentenceKey(action)] ?? sentences[fallback]!;
  // Each placeholder becomes its own name between two tabs, which no text has.
  const marks = Object.fromEntries(Object.keys(parts).map((name) => [name, `\t${name}\t`]));
  const pieces = (typeof sentence === 'string' ? sentence : sentence(marks)).split('\t');
  const isDetailSaid = pieces.includes('detail') || action.startsWith('approval.');
  return (
    <>
      <span>
        {pieces.map((piece, index) => (
          <Fragment key={index}>{index % 2 ? parts[piece] : piece}</Fragment>
        ))}
      </span>
      {detail && !isDetailSaid && (
        <span className="quiet">{isMoney ? <Postings detail={detail} /> : <Detail detail={detail} />}</span>
      )}
    </>
  );
}

function Postings({ detail }: { detail: string }) {
  const t = useToolTexts().desks;
  return postingsOf(detail).map(({ account, owner, ...sum }, index) => (
    <Fragment key={index}>
      {index > 0 && ' · '}
      {account === 'seller' && owner ? <Subject id={owner} /> : (textOf(t.accounts, account) ?? account)}
      {`\u00a0${sum.amount > 0 ? '+' : ''}${formatMoney(sum)}`}
    </Fragment>
  ));
}

function Detail({ detail }: { detail: string }) {
  const t = useToolTexts().desks;
  if (!detail.startsWith('as ')) return detail;
  return (
    <>
      {t.actingAs} <Subject id={detail.slice(3)} />
    </>
  );
}
