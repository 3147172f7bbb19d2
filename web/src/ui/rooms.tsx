/** Conversations in a list: with whom, about what, the last message, and what is unread. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { NavLink } from 'react-router';

import { listingQuery, orderQuery, roomsQuery, useMe } from '../api/queries';
import type { Room } from '../api/types';
import { colon, formatMoney, formatRecent } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { isAgreed, offerQuery } from '../trade/offer_query';
import { Avatar } from './avatar';
import { LinePicture } from './line_picture';
import { More } from './more';
import { Load, Message } from './page';

/** The other person in the conversation. */
export function usePartner(room: Room | undefined) {
  const me = useMe();
  return room?.people.find((person) => person.id !== me?.id);
}

/** Returns the subject of a conversation: a listing, or the first line of an order. */
function useSubject({ context, latest_order_id }: Room) {
  const t = useTexts();
  const id = context.listing_id ?? '';
  const listing = useQuery({ ...listingQuery(id), enabled: !!id, staleTime: 300_000, retry: false });
  // The order still has the title of a deleted listing.
  const orderId = context.order_id ?? (listing.isError ? latest_order_id : null) ?? '';
  const line = useQuery({ ...orderQuery(orderId), enabled: !!orderId }).data?.lines[0];
  return {
    listingId: id || line?.listing_id,
    title: line ? `${t.orders.order}${colon()} ${line.title}` : (listing.data?.title ?? ''),
  };
}

/** Returns the latest offer in a few words, if it is newer than the last message or waits for this person. */
function useOfferNews(room: Room) {
  const t = useTexts();
  const me = useMe();
  const offer = useQuery({ ...offerQuery(room.latest_offer_id ?? ''), enabled: !!room.latest_offer_id }).data;
  if (!offer) return undefined;
  const price = formatMoney(offer.amount);
  if (offer.allowed_actions.includes('accept')) return { text: t.messages.news.answer({ price }), isDue: true };
  if (isAgreed(offer) && offer.buyer_id === me?.id) return { text: t.messages.payOffer, isDue: true };
  if (room.updated_at === room.last_message?.created_at) return undefined;
  if (offer.status.startsWith('pending')) return { text: t.messages.news.waiting({ price }), isDue: false };
  if (isAgreed(offer)) return { text: t.messages.news.agreed({ price }), isDue: false };
  return { text: `${price} · ${textOf(t.offers.statuses, offer.status)}`, isDue: false };
}

export function RoomList({ rooms }: { rooms: Room[] }) {
  return (
    <ul className="rooms">
      {rooms.map((room) => (
        <RoomItem key={room.id} room={room} />
      ))}
    </ul>
  );
}

function RoomItem({ room }: { room: Room }) {
  const t = useTexts();
  const me = useMe();
  const partner = usePartner(room);
  const subject = useSubject(room);
  const news = useOfferNews(room);
  const last = news && room.unread === 0 ? null : room.last_message;
  return (
    <li>
      <NavLink className={room.unread > 0 || news?.isDue ? 'room unread' : 'room'} to={`/messages/${room.id}`}>
        <Avatar id={partner?.id ?? ''} name={partner?.display_name ?? ''} />
        <span className="room-text">
          <strong>{partner?.display_name}</strong>
          <span className="room-subject">{subject.title}</span>
          <span className="room-last">
            {!last && news?.text}
            {last && last.sender_id === me?.id && `${t.messages.you}${colon()} `}
            {last?.case_id && t.moderation.hiddenMessage}
            {last?.deleted ? t.messages.deleted : last?.text || (last?.image && t.pictures.one)}
          </span>
        </span>
        <span className="room-side">
          <time dateTime={room.updated_at}>{formatRecent(room.updated_at)}</time>
          {room.unread > 0 && (
            <span className="count">
              {room.unread} <span className="hidden">{t.messages.unread}</span>
            </span>
          )}
        </span>
      </NavLink>
      {subject.listingId && <LinePicture id={subject.listingId} />}
    </li>
  );
}

const roomFilters = { current: {}, unread: { unread: 'true' }, archived: { archived: 'true' } } as const;

export function AllRooms({ show = 'current' }: { show?: keyof typeof roomFilters }) {
  const t = useTexts();
  const query = useInfiniteQuery(roomsQuery(roomFilters[show]));
  const none = { current: t.messages.none, unread: t.messages.noneUnread, archived: t.messages.noneArchived };
  return (
    <>
      <Load query={{ ...query, data: query.data?.pages.flatMap((page) => page.data) }}>
        {(rooms) =>
          rooms.length === 0 ? (
            !query.hasNextPage && (
              <Message icon="messages" title={none[show]} text={show === 'current' ? t.messages.noneText : undefined} />
            )
          ) : (
            <RoomList rooms={rooms} />
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}
