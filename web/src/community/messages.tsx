/** All conversations, the unread and the archived ones, and a search in their messages. */
import './messages.css';

import { useInfiniteQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useRoom } from './conversation_queries';
import type { Message as ChatMessage } from '../api/types';
import { formatRecent } from '../texts/format';
import { useTexts } from '../texts/language';
import { Field, Form } from '../ui/forms/form';
import { More } from '../ui/more';
import { Load, Message, Page } from '../ui/page';
import { AllRooms, usePartner } from '../ui/rooms';

export default function Messages() {
  const t = useTexts();
  const [address, setAddress] = useSearchParams();
  const phrase = address.get('q') ?? '';
  const show = (['unread', 'archived'] as const).find((name) => address.has(name)) ?? 'current';
  return (
    <Page title={t.messages.title} width="narrow">
      <div className="message-search">
        <Form
          key={phrase}
          submit={t.messages.search}
          isSecondary
          onSubmit={async ({ q }) => setAddress(q ? { q } : {})}
        >
          <Field label={t.messages.searchLabel} name="q" type="search" defaultValue={phrase} maxLength={60} />
        </Form>
      </div>
      <nav className="tabs" aria-label={t.messages.all}>
        <Link to="/messages" aria-current={!phrase && show === 'current' ? 'page' : undefined}>
          {t.messages.current}
        </Link>
        <Link to="/messages?unread" aria-current={show === 'unread' ? 'page' : undefined}>
          {t.messages.onlyUnread}
        </Link>
        <Link to="/messages?archived" aria-current={show === 'archived' ? 'page' : undefined}>
          {t.messages.archived}
        </Link>
      </nav>
      {phrase ? <Matches phrase={phrase} /> : <AllRooms show={show} />}
    </Page>
  );
}

function Matches({ phrase }: { phrase: string }) {
  const t = useTexts();
  const query = useInfiniteQuery({
    queryKey: ['message-search', phrase],
    queryFn: ({ pageParam }) =>
      bodyOf(api.GET('/v1/messages', { params: { query: { q: phrase, cursor: pageParam || undefined } } })),
    initialPageParam: '',
    getNextPageParam: (last) => last.page.next_cursor,
  });
  const { data, hasNextPage, fetchNextPage } = query;
  useEffect(() => {
    if (hasNextPage && data?.pages.at(-1)?.data.length === 0) void fetchNextPage();
  }, [data, hasNextPage, fetchNextPage]);
  return (
    <>
      <Load query={{ ...query, data: data?.pages.flatMap((page) => page.data) }}>
        {(messages) =>
          messages.length === 0 && !hasNextPage ? (
            <Message icon="messages" title={t.messages.noMatch} />
          ) : (
            <ul className="rows">
              {messages.map((message) => (
                <Match key={message.id} message={message} />
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}

function Match({ message }: { message: ChatMessage }) {
  const partner = usePartner(useRoom(message.room_id).data);
  return (
    <li>
      <Link className="row" to={`/messages/${message.room_id}`}>
        <span className="row-text">
          <strong>{partner?.display_name}</strong>
          {message.text}
        </span>
        <time className="quiet">{formatRecent(message.created_at)}</time>
      </Link>
    </li>
  );
}
