/** The events of one's account, newest first, as an integration receives them. */
import './events.css';

import { api, bodyOf } from '../api/client';
import { formatDate } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { Icon } from '../ui/icons';
import { More } from '../ui/more';
import { BackLink, Load, Message, Page } from '../ui/page';
import { usePages } from '../ui/rows';

export default function Events() {
  const t = useToolTexts();
  const query = usePages(
    ['events'],
    (cursor) => bodyOf(api.GET('/v1/events', { params: { query: { sort: '-seq', cursor } } })),
    {
      // A stream for each tab would use up the six connections that a browser opens to one server.
      refetchInterval: 3_000,
    },
  );
  return (
    <Page title={t.events.title} width="medium" above={<BackLink to="/account" name={t.nav.account} />}>
      <p className="quiet">
        {t.events.introduction} <a href="/v1/event-types">{t.events.types}</a>
      </p>
      <Load query={query}>
        {(events) =>
          events.length === 0 ? (
            <Message icon="orders" title={t.events.none} />
          ) : (
            <ul className="rows event-log">
              {events.map((event) => (
                <li key={event.id}>
                  <details>
                    <summary className="row">
                      <span className="row-text">
                        <strong>{event.type}</strong>
                        <span className="quiet">
                          {t.events.number({ number: event.seq })} ·{' '}
                          {formatDate(event.occurred_at, { dateStyle: 'medium', timeStyle: 'medium' })}
                        </span>
                      </span>
                      <Icon name="down" />
                    </summary>
                    <pre>{JSON.stringify(event, null, 2)}</pre>
                  </details>
                </li>
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </Page>
  );
}
