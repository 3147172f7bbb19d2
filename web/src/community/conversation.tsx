/** One conversation: its messages, and between them the steps of its offers and orders. */
import './messages.css';

import { Fragment, useEffect, useState } from 'react';
import { Link, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useIsLive } from '../api/live';
import { postMessage, useWaitingMessages } from '../api/outbox';
import { queryClient, useMe } from '../api/queries';
import type { Message, Room } from '../api/types';
import { dayOf, formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { useDraft } from '../ui/drafts';
import { Icon } from '../ui/icons';
import { BlockButton } from '../ui/moderation';
import { Load, Page, PageHeading } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { AllRooms, usePartner } from '../ui/rooms';
import { Bubble, changeableMessagesMax, WaitingBubble } from './bubbles';
import { useCaution, useMayBeHeld } from './caution';
import { Composer } from './composer';
import { useConversation, useRoom } from './conversation_queries';
import { type Entry, useDealEntries } from './deal_entries';
import { DealSubject, NextStepLink } from './deal_head';
import { useDeal } from './deal_queries';
import { OfficialMark, PersonMark } from './marks';
import { usePresence } from './presence';
import { useReadNotices } from './read_notices';
import { mergeByTime } from './thread';

export default function Conversation() {
  const t = useTexts();
  const { id = '' } = useParams();
  useReadNotices(`/messages/${id}`);
  const room = useRoom(id);
  const partner = usePartner(room.data);
  return (
    <Page title={partner ? t.messages.with({ name: partner.display_name }) : t.messages.title} ownHeading={!!room.data}>
      <div className="chat">
        <aside className="chat-rooms" aria-label={t.messages.all}>
          <AllRooms />
        </aside>
        <Load query={room}>{(data) => <Chat key={id} room={data} />}</Load>
      </div>
    </Page>
  );
}

function Chat({ room }: { room: Room }) {
  const t = useTexts();
  const me = useMe();
  const partner = usePartner(room);
  const isLive = useIsLive();
  const { query, add, hasEarlier, loadEarlier } = useConversation(room.id);
  const { isHere, isTyping, reportTyping } = usePresence(query.data && `room:${room.id}`, partner?.id);
  const earlier = useAction(loadEarlier);
  const messages = query.data ?? [];
  const sentIds = new Set(messages.map((message) => message.client_msg_id));
  const waiting = useWaitingMessages().filter(
    (one) => one.room_id === room.id && one.sender_id === me?.id && !sentIds.has(one.client_msg_id),
  );
  useReadReceipt(room, messages, me?.id);
  const deal = useDeal(room);
  const caution = useCaution(partner?.id, room.context.listing_id, deal.orders.at(-1)?.order);
  const [hasConfirmed, setConfirmed] = useDraft(`private data ${room.id}`, false);
  const check = caution === 'ask' && !hasConfirmed ? 'due' : undefined;
  const place = useMayBeHeld(me?.id) ? (deal.orders.length > 0 ? 'order' : 'any') : undefined;
  const [, setComposed] = useDraft(`chat ${room.id}`, '');
  const shownFrom = hasEarlier ? Date.parse(messages[0]?.created_at ?? '') : 0;
  const entries = mergeByTime<Entry>(
    messages.map((message, index) => ({
      key: message.id,
      at: message.created_at,
      item: (
        <Bubble
          message={message}
          isOwn={message.sender_id === me?.id}
          isAmongLast={messages.length - index <= changeableMessagesMax}
          warnsSender={caution === 'warn'}
          onChanged={(changed) => add([changed])}
        />
      ),
    })),
    useDealEntries(deal).filter(({ at, nextStep }) => nextStep || Date.parse(at) >= shownFrom),
  );
  const next = query.data && entries.findLast(({ nextStep }) => nextStep);
  return (
    <section className="chat-main">
      <header className="chat-head">
        <Link className="button round chat-back" to="/messages" aria-label={t.messages.all}>
          <Icon name="back" />
        </Link>
        <div>
          <PageHeading>{partner?.display_name}</PageHeading>
          {partner && <PersonMark id={partner.id} />}
        </div>
        <Options room={room} />
      </header>
      <DealSubject room={room} deal={deal} />
      <div className="chat-log">
        {next?.nextStep && <NextStepLink key={next.key} target={next.key} name={next.nextStep} />}
        <div className="chat-scroll" role="log" aria-label={t.messages.title} tabIndex={0}>
          <Load query={query}>
            {() => (
              <ol>
                {hasEarlier && (
                  <li className="more">
                    <Button onPress={() => earlier.run()} isPending={earlier.isPending}>
                      {t.messages.earlier}
                    </Button>
                  </li>
                )}
                {entries.length + waiting.length === 0 && deal.isLoaded && (
                  <li className="quiet chat-note">{t.messages.first}</li>
                )}
                {entries.map(({ key, at, item }, index) => (
                  <Fragment key={key}>
                    {dayAt(at) !== dayAt(entries[index - 1]?.at) && (
                      <li className="quiet chat-note">
                        {formatDate(at, { weekday: 'long', day: 'numeric', month: 'long' })}
                      </li>
                    )}
                    {item}
                  </Fragment>
                ))}
                {waiting.map((message) => (
                  <WaitingBubble
                    key={message.client_msg_id}
                    message={message}
                    onConfirmed={() => setConfirmed(true)}
                    onEdit={setComposed}
                  />
                ))}
              </ol>
            )}
          </Load>
        </div>
      </div>
      {isLive && <ProblemNote error={deal.error} />}
      <p className="chat-state" role="status">
        {!isLive && query.data && t.messages.reconnecting}
        {isLive &&
          partner &&
          (isTyping || isHere) &&
          t.messages[isTyping ? 'typing' : 'here']({ name: partner.display_name ?? '' })}
      </p>
      {room.partner_is_fraud ? (
        <ProblemNote>
          <OfficialMark of="market" />
          <p>{t.safety.fraud}</p>
        </ProblemNote>
      ) : (
        room.partner_restricted && <p className="quiet chat-note">{t.messages.partnerRestricted}</p>
      )}
      {room.blocked ? (
        <p className="quiet chat-note">{t.messages.blocked}</p>
      ) : (
        <Composer
          draft={`chat ${room.id}`}
          onTyping={reportTyping}
          onSend={(text, image) => me && postMessage({ sender_id: me.id, room_id: room.id, text, image, check, place })}
        />
      )}
    </section>
  );
}

const dayAt = (at: string | undefined) => at && dayOf(at);

/** On a phone, a button shows them. */
function Options({ room }: { room: Room }) {
  const t = useTexts();
  const partner = usePartner(room);
  const [isOpen, setOpen] = useState(false);
  const toggle = useAction(async (option: 'mute' | 'archive') => {
    const path = `/v1/rooms/{id}/${option}` as const;
    const params = { path: { id: room.id } };
    const isOn = option === 'mute' ? room.muted : room.archived;
    const changed = await bodyOf(isOn ? api.DELETE(path, { params }) : api.POST(path, { params, body: {} }));
    queryClient.setQueryData(['rooms', room.id], changed);
  });
  return (
    <>
      <Button kind="round" aria-label={t.messages.options} aria-expanded={isOpen} onPress={() => setOpen(!isOpen)}>
        <Icon name="more" />
      </Button>
      <div className="chat-options">
        <Button kind="plain" onPress={() => toggle.run('mute')}>
          {room.muted ? t.messages.unmute : t.messages.mute}
        </Button>
        <Button kind="plain" onPress={() => toggle.run('archive')}>
          {room.archived ? t.messages.unarchive : t.messages.archive}
        </Button>
        {partner && <BlockButton id={partner.id} />}
        <ProblemNote error={toggle.error} />
      </div>
    </>
  );
}

/** Marks the messages as read while somebody looks at them. */
function useReadReceipt(room: Room, messages: Message[], me: string | undefined) {
  const last = messages.findLast((message) => message.sender_id !== me)?.seq ?? 0;
  const { id, read_seq } = room;
  useEffect(() => {
    if (last <= read_seq) return;
    const mark = async () => {
      if (document.hidden) return;
      document.removeEventListener('visibilitychange', mark);
      await bodyOf(api.PUT('/v1/rooms/{id}/read', { params: { path: { id } }, body: { seq: last } })).catch(
        () => undefined,
      );
      void queryClient.invalidateQueries({ queryKey: ['rooms'] });
    };
    document.addEventListener('visibilitychange', mark);
    void mark();
    return () => document.removeEventListener('visibilitychange', mark);
  }, [id, last, read_seq]);
}
