/** The owner's first page: what is missing before the market can go live, and what to do about it. */
import './checklist.css';

import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { formatDate } from '../../texts/format';
import { textOf } from '../../texts/language';
import { useOwnerTexts } from '../../texts/owner_texts';
import { Icon } from '../../ui/icons';
import { Load } from '../../ui/page';
import { type Step, stepsOf, useChecklist } from './checklist_query';
import { OwnerIcon } from './icons';
import { OwnerPage, Panel } from './owner_page';
import { ownerPages } from './places';

/** The section of each step on the page of services. */
const forms: Record<string, string> = { mail: 'mail', payments: 'stripe', labels: 'sendcloud', backups: 'backups' };

/** For each code of something missing: the page on which to supply it, or the node's options with examples. */
const remedies: Record<string, { path?: string; options?: string[] }> = {
  not_saved: { path: '/setup' },
  terms: { path: '/staff/legal?page=terms' },
  privacy: { path: '/staff/legal?page=privacy' },
  imprint: { path: '/staff/legal?page=imprint' },
  seller_kinds: { path: '/owner/duties' },
  notices: { path: '/owner/duties' },
  seller_report: { path: '/owner/duties' },
  vat_records: { path: '/owner/duties' },
  no_second_factor: { path: '/owner/safeguards' },
  no_first_sales_hold: { path: '/owner/terms' },
  no_site_url: { options: ['messaging.site_url = "https://your-domain.com"'] },
  invoices: { path: '/owner/duties' },
  vat_number: { path: '/owner/duties' },
  no_own_factor: { path: '/account/security' },
  trial_not_ended: { path: '/owner/go-live' },
  no_payment_yet: { path: '/?all' },
  no_recovery_sheet: { path: '/owner/backups' },
  not_restored_yet: { path: '/owner/backups' },
  not_restored: { path: '/owner/backups' },
};

export default function Checklist() {
  const t = useOwnerTexts().owner;
  const query = useChecklist();
  const intro = query.data?.is_trial === false ? t.checklist.liveIntro : t.checklist.intro;
  return (
    <OwnerPage title={t.checklist.title} intro={intro} aside={<NextSteps />}>
      <Load query={query}>
        {(list) => (
          <>
            <Items items={stepsOf(list)} isTrial={list.is_trial} />
            {list.is_trial && <Trial />}
            {list.recommended.length > 0 && (
              <Panel title={t.checklist.recommended} hint={t.checklist.recommendedHint}>
                <Remedies codes={list.recommended} />
              </Panel>
            )}
          </>
        )}
      </Load>
    </OwnerPage>
  );
}

function Trial() {
  const t = useOwnerTexts().owner;
  return (
    <Panel title={t.checklist.trial} hint={t.checklist.trialHint}>
      <div className="buttons">
        <Link className="button primary" to="/owner/go-live">
          {t.checklist.endTrial}
        </Link>
        <Link className="button plain" to="/owner/mails">
          {t.trialMails.title}
        </Link>
      </div>
    </Panel>
  );
}

function Items({ items, isTrial }: { items: Step[]; isTrial: boolean }) {
  const t = useOwnerTexts().owner.checklist;
  const open = items.filter(({ status }) => status === 'open');
  const progress = t.progress({ done: items.length - open.length, count: items.length });
  return (
    <Panel title={isTrial ? t.goLive : open.length > 0 ? t.remaining : t.ready} hint={progress}>
      <div className="checklist-progress">
        {items.map((_, index) => (
          <span key={index} data-done={index < items.length - open.length || undefined} />
        ))}
      </div>
      <ol className="checklist">
        {items.map((item) => (
          <li key={item.item} data-status={item.status}>
            <Entry {...item} startsOpen={item === open[0] || Boolean(item.failure)} />
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Entry({ item, status, missing, failure, startsOpen }: Step & { startsOpen: boolean }) {
  const t = useOwnerTexts().owner.checklist;
  const heading = (
    <>
      <span className="checklist-mark">
        {status !== 'open' && <Icon name={status === 'done' ? 'check' : 'minus'} />}
      </span>
      <strong>{t.items[item]}</strong>
      <span className="checklist-status">{t.statuses[status]}</span>
    </>
  );
  const guide = textOf(t.guides, item);
  if (status !== 'open') return <div className="checklist-heading">{heading}</div>;
  return (
    <details open={startsOpen}>
      <summary className="checklist-heading">
        {heading}
        <Icon name="down" />
      </summary>
      <Remedies codes={missing} reason={t.reasons[item]}>
        {failure && (
          <div className="checklist-failure">
            <strong>{t.failedAt({ time: formatDate(failure.at, { dateStyle: 'medium', timeStyle: 'short' }) })}</strong>
            <p lang="en">{failure.detail}</p>
          </div>
        )}
        {guide && (
          <p>
            <strong>{t.guide}</strong> {guide}
          </p>
        )}
        {forms[item] && (
          <Link className="button plain" to={`/owner/services#${forms[item]}`}>
            {textOf(t.forms, item)}
          </Link>
        )}
      </Remedies>
    </details>
  );
}

function Remedies({ codes, reason, children }: { codes: string[]; reason?: string; children?: ReactNode }) {
  const t = useOwnerTexts().owner.checklist;
  const options = [...new Set(codes.flatMap((code) => remedies[code]?.options ?? []))];
  return (
    <div className="checklist-remedies">
      {reason && <p className="quiet">{reason}</p>}
      {codes.map((code) => {
        const path = remedies[code]?.path;
        const text = textOf(t.missing, code) ?? code;
        return <p key={code}>{path ? <Link to={path}>{text}</Link> : text}</p>;
      })}
      {options.length > 0 && (
        <>
          <p className="quiet">{t.setOptions}</p>
          <pre>{options.join('\n')}</pre>
        </>
      )}
      {children}
    </div>
  );
}

function NextSteps() {
  const t = useOwnerTexts().owner;
  const pathOf = (name: string) => ownerPages.find((page) => page.name === name)!.path;
  const steps = [
    { name: 'list', path: '/sell/new', icon: <Icon name="sell" /> },
    ...(['frontPage', 'categories', 'pages'] as const).map((name) => ({
      name,
      path: pathOf(name),
      icon: <OwnerIcon name={name} />,
    })),
  ] as const;
  return (
    <Panel
      title={t.checklist.meanwhile}
      actions={
        <Link className="button plain" to="/">
          {t.viewShop}
        </Link>
      }
    >
      <ul className="next-steps">
        {steps.map(({ name, path, icon }) => (
          <li key={name}>
            <Link to={path}>
              {icon}
              <span>
                <strong>{t.checklist.steps[name]}</strong> <span className="quiet">{t.checklist.stepHints[name]}</span>
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
