import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useLive } from '../api/live';
import { follow, interruptions } from '../api/queries';
import { useTexts } from '../texts/language';
import { Icon } from './icons';

export const newestNoticeQuery = {
  queryKey: ['notifications', 'unread'],
  queryFn: () => bodyOf(api.GET('/v1/notifications', { params: { query: { limit: 1 } } })),
};

/** It also keeps the page of the inbox current. */
export function Bell() {
  const t = useTexts();
  const { data } = useQuery(newestNoticeQuery);
  const unread = data?.unread ?? 0;
  useLive('user', ({ type }) => {
    if (type.startsWith('notification.') || interruptions.includes(type)) void follow('notifications');
  });
  return (
    <Link to="/notifications" className="button round bell" aria-label={t.notifications.bell({ count: unread })}>
      <Icon name="bell" />
      {unread > 0 && <span className="count">{unread > 99 ? '99+' : unread}</span>}
    </Link>
  );
}
