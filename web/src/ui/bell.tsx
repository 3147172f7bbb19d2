import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useLive } from '../api/live';
import { interruptions, reload } from '../api/queries';
import type { NotificationPage } from '../api/types';
import { currentLanguage, useTexts } from '../texts/language';
import { Icon } from './icons';

/** The pages of the inbox, newest first. `Bell` keeps them current. */
export function useNotifications() {
  const locale = currentLanguage();
  return useInfiniteQuery({
    queryKey: ['notifications', locale],
    queryFn: ({ pageParam }): Promise<NotificationPage> =>
      bodyOf(api.GET('/v1/notifications', { params: { query: { locale, cursor: pageParam || undefined } } })),
    initialPageParam: '',
    getNextPageParam: (last) => (last.page.has_more ? last.page.next_cursor : undefined),
  });
}

export function Bell() {
  const t = useTexts();
  const unread = useNotifications().data?.pages[0]?.unread ?? 0;
  useLive('user', ({ type }) => {
    if (type.startsWith('notification.') || interruptions.includes(type)) void reload('notifications');
  });
  return (
    <Link to="/notifications" className="button round bell" aria-label={t.notifications.bell({ count: unread })}>
      <Icon name="bell" />
      {unread > 0 && <span className="count">{unread > 99 ? '99+' : unread}</span>}
    </Link>
  );
}
