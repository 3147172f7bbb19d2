/** The inbox. Notifications count as read when they are shown, and stay highlighted until the page is left. */
import './notifications.css';

import { useInfiniteQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import type { NotificationPage } from '../api/types';
import { formatRecent } from '../texts/format';
import { currentLanguage, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Icon, type IconName } from '../ui/icons';
import { More } from '../ui/more';
import { Load, Message, Page, PageHeading } from '../ui/page';
import { Photo } from '../ui/photo';
import { PushSwitch } from '../ui/push';
import { OfficialMark } from './marks';

/** For a notification without a picture, by its type or the first part of it. */
const icons: Record<string, IconName> = {
  order: 'orders',
  order_group: 'orders',
  shipment: 'truck',
  offer: 'tag',
  room: 'messages',
  'room.fraud_warning': 'warning',
  question: 'messages',
  review: 'star',
  wishlist: 'heart',
  dispute: 'warning',
  user: 'shield',
};

function useNotifications() {
  const locale = currentLanguage();
  return useInfiniteQuery({
    queryKey: ['notifications', locale],
    queryFn: ({ pageParam }): Promise<NotificationPage> =>
      bodyOf(api.GET('/v1/notifications', { params: { query: { locale, cursor: pageParam || undefined } } })),
    initialPageParam: '',
    getNextPageParam: (last) => (last.page.has_more ? last.page.next_cursor : undefined),
  });
}

export default function Notifications() {
  const t = useTexts().notifications;
  const query = useNotifications();
  const newest = query.data?.pages[0]?.data[0]?.seq ?? 0;
  const unread = query.data?.pages[0]?.unread ?? 0;
  const [wereUnread, setWereUnread] = useState<number[]>([]);
  const loaded = query.data?.pages.flatMap((page) => page.data) ?? [];
  const arrived = loaded.filter(({ seq, seen_at }) => !seen_at && !wereUnread.includes(seq));
  if (arrived.length > 0) setWereUnread([...wereUnread, ...arrived.map(({ seq }) => seq)]);
  const { run: markRead } = useAction(async (up_to: number) => {
    await bodyOf(api.PUT('/v1/notifications/read', { body: { up_to } }));
    await reload('notifications');
  });
  useEffect(() => {
    if (unread === 0) return;
    const markIfVisible = () => document.hidden || markRead(newest);
    markIfVisible();
    document.addEventListener('visibilitychange', markIfVisible);
    return () => document.removeEventListener('visibilitychange', markIfVisible);
  }, [newest, unread, markRead]);
  return (
    <Page title={t.title} width="medium" ownHeading>
      <div className="toolbar inbox-head">
        <PageHeading>{t.title}</PageHeading>
        <Link to="/notifications/settings">{t.settings}</Link>
      </div>
      {newest > 0 && <PushSwitch offer={t.push.inInbox} />}
      <Load query={{ ...query, data: query.data?.pages.flatMap((page) => page.data) }}>
        {(all) =>
          all.length === 0 ? (
            <Message icon="bell" title={t.none} text={t.noneText} />
          ) : (
            <ul className="rows">
              {all.map((one) => (
                <li key={one.id}>
                  <Link className="row inbox-row" to={one.link}>
                    <span className="inbox-picture">
                      <Photo id={one.image} sizes="3.5rem">
                        <Icon name={icons[one.type] ?? icons[one.type.split('.')[0] ?? ''] ?? 'bell'} />
                      </Photo>
                    </span>
                    <span className="row-text">
                      {one.type === 'room.fraud_warning' && <OfficialMark of="market" />}
                      <strong>{one.subject}</strong>
                      <span className="quiet">{one.text}</span>
                      <span className="inbox-time">
                        <time className="quiet" dateTime={one.created_at}>
                          {formatRecent(one.created_at)}
                        </time>
                        {wereUnread.includes(one.seq) && <span className="count">{t.isNew}</span>}
                      </span>
                    </span>
                  </Link>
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
