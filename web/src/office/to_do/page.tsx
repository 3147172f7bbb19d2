/** The list "To do". With an id in its address, as in a mail, it leads on to the page of that row. */
import './page.css';

import { Link, Navigate, useParams, useSearchParams } from 'react-router';

import { formatDeadline, formatMoney } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { orderNumber } from '../../trade/order_facts';
import { formatMoment } from '../../ui/access';
import { Load, Message } from '../../ui/page';
import { StaffPage } from '../../ui/staff';
import { toDoPath } from '../../ui/staff_menu_entries';
import { useWork, type WorkRow } from './queries';

const rowsMax = 100;

export default function ToDo() {
  const t = useToolTexts().toDo;
  const { id } = useParams();
  return <StaffPage title={t.title}>{id ? <MailedRow id={id} /> : <List />}</StaffPage>;
}

function MailedRow({ id }: { id: string }) {
  const t = useToolTexts().toDo;
  return (
    <Load query={useWork({ subject_id: id })}>
      {({ data: [row] }) =>
        row ? (
          <Navigate to={row.link} replace />
        ) : (
          <>
            <p className="desk-introduction" role="status">
              {t.isDone}
            </p>
            <List />
          </>
        )
      }
    </Load>
  );
}

function List() {
  const { toDo: t, overview } = useToolTexts();
  const [address] = useSearchParams();
  const kind = (Object.keys(t.kinds) as WorkRow['kind'][]).find((one) => one === address.get('kind'));
  return (
    <Load query={useWork({ kind, limit: rowsMax })}>
      {({ data, counts, has_more }) => (
        <>
          {(kind || counts.length > 1) && (
            <nav className="work-kinds" aria-label={t.title}>
              {counts.map((one) => (
                <Link
                  key={one.kind}
                  className="chip"
                  to={one.kind === kind ? toDoPath : `${toDoPath}?kind=${one.kind}`}
                  aria-current={one.kind === kind || undefined}
                >
                  {one.count} {t.kinds[one.kind]({ count: one.count })}
                </Link>
              ))}
            </nav>
          )}
          {data.length === 0 && <Message icon="check" title={overview.nothingWaits} />}
          <ul className="rows">
            {data.map((row, index) => (
              <Row key={index} {...row} />
            ))}
          </ul>
          {has_more && <p className="quiet">{t.more}</p>}
        </>
      )}
    </Load>
  );
}

function verbOf(kind: WorkRow['kind']) {
  if (['chargeback', 'inquiry', 'ticket'].includes(kind)) return 'answer';
  return /refund|stuck|lost|difference/.test(kind) ? 'resolve' : 'decide';
}

function Row({ kind, title, person, order_id, amount, due_at, created_at, link }: WorkRow) {
  const t = useToolTexts().toDo;
  const facts = [title, person?.display_name, order_id && orderNumber(order_id)].filter(Boolean);
  return (
    <li>
      <Link className="row work-row" to={link}>
        <span className="row-text">
          <strong>
            {t.kinds[kind]({ count: 1 })}
            {amount && ` · ${formatMoney(amount)}`}
          </strong>
          {facts.length > 0 && <span>{facts.join(' · ')}</span>}
          {due_at ? (
            <span className="work-due">{t.due({ time: formatDeadline(due_at) })}</span>
          ) : (
            <span className="quiet">{t.since({ time: formatMoment(created_at) })}</span>
          )}
        </span>
        <span className="button">{t.verbs[verbOf(kind)]}</span>
      </Link>
    </li>
  );
}
