/** The owner's first page: what is missing before the market can go live, and what to do about it. */
import './checklist.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router-dom';

import { api, bodyOf } from '../../api/client';
import { textOf } from '../../texts/language';
import { useOwnerTexts } from '../../texts/owner_texts';
import { Icon } from '../../ui/icons';
import { Load } from '../../ui/page';
import { OwnerIcon } from './icons';
import { OwnerPage, Panel } from './owner_page';
import { ownerPages } from './places';

const loadChecklist = () => bodyOf(api.GET('/v1/admin/market/checklist'));
type Item = Awaited<ReturnType<typeof loadChecklist>>['data'][number];

const stripeOptions = [
  'payments.provider = "stripe"',
  'stripe.api_secret = "sk_live_…"',
  'stripe.publishable_key = "pk_live_…"',
  'stripe.webhook_secret = "whsec_…"',
  'stripe.connect_webhook_secret = "whsec_…"',
  'stripe.accounts_webhook_secret = "whsec_…"',
];

/** For each code of something missing: the page on which to supply it, or the node's options with examples. */
const remedies: Record<string, { path?: string; options?: string[] }> = {
  not_saved: { path: '/setup' },
  terms: { path: '/staff/legal?page=terms' },
  privacy: { path: '/staff/legal?page=privacy' },
  imprint: { path: '/staff/legal?page=imprint' },
  seller_kinds: { path: '/owner/duties' },
  notices: { path: '/owner/duties' },
  seller_report: { path: '/owner/duties' },
  no_safeguards: { path: '/owner/safeguards' },
  no_second_factor: { path: '/owner/safeguards' },
  no_first_sales_hold: { options: ['payouts.first_sales_hold_ms = 1209600000'] },
  no_mail_server: { options: ['mail.url = "smtps://mail.example.com"', 'mail.user = "…"', 'mail.password = "…"'] },
  example_sender: { options: ['mail.from = "hello@your-domain.com"'] },
  no_site_url: { options: ['messaging.site_url = "https://your-domain.com"'] },
  sandbox_payments: { options: stripeOptions },
  test_keys: { options: stripeOptions.slice(1) },
  no_card_form: { options: stripeOptions.slice(2, 3) },
  no_provider: { options: stripeOptions },
  sandbox_labels: {
    options: ['shipping.carrier = "sendcloud"', 'sendcloud.public_key = "…"', 'sendcloud.secret = "…"'],
  },
  no_backup_location: { options: ['backup.location = "/mnt/backups"', 'backup.secret = "…"'] },
};

export default function Checklist() {
  const t = useOwnerTexts().owner;
  // The options change with a restart of the node, while this page may be open.
  const query = useQuery({ queryKey: ['checklist'], queryFn: loadChecklist, staleTime: 0, refetchInterval: 10_000 });
  return (
    <OwnerPage title={t.checklist.title} intro={t.checklist.intro} aside={<NextSteps />}>
      <Load query={query}>
        {({ data, recommended }) => (
          <>
            <Items items={data} />
            {recommended.length > 0 && (
              <Panel title={t.checklist.recommended} hint={t.checklist.recommendedHint}>
                <Remedies codes={recommended} />
              </Panel>
            )}
          </>
        )}
      </Load>
    </OwnerPage>
  );
}

function Items({ items }: { items: Item[] }) {
  const t = useOwnerTexts().owner.checklist;
  const open = items.filter(({ status }) => status === 'open');
  const progress = t.progress({ done: items.length - open.length, count: items.length });
  return (
    <Panel title={open.length > 0 ? t.goLive : t.ready} hint={progress}>
      <div className="checklist-progress">
        {items.map((_, index) => (
          <span key={index} data-done={index < items.length - open.length || undefined} />
        ))}
      </div>
      <ol className="checklist">
        {items.map((item) => (
          <li key={item.item} data-status={item.status}>
            <Entry {...item} startsOpen={item === open[0]} />
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Entry({ item, status, missing, startsOpen }: Item & { startsOpen: boolean }) {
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
  if (status !== 'open') return <div className="checklist-heading">{heading}</div>;
  return (
    <details open={startsOpen}>
      <summary className="checklist-heading">
        {heading}
        <Icon name="down" />
      </summary>
      <Remedies codes={missing} reason={t.reasons[item]} />
    </details>
  );
}

function Remedies({ codes, reason }: { codes: string[]; reason?: string }) {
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
