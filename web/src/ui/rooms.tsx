/** Conversations in a list: with whom, about what, the last message, and what is unread. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { NavLink } from 'react-router-dom';

import { listingQuery, orderQuery, roomsQuery, useMe } from '../api/queries';
import type { Room } from '../api/types';
import { formatRecent } from '../texts/format';
import { useTexts } from '../texts/language';
import { Avatar } from './avatar';
import { More } from './more';
import { Load, Message } from './page';

/** The other person in the conversation. */
export function usePartner(room: Room | undefined) {
  const me = useMe();
  return room?.people.find((person) => person.id !== me?.id);
}

/** Returns the subject of a conversation: a listing, or the first line of an order. */
export function useSubject({ context }: Room) {
  const t = useTexts();
  const order = useQuery({ ...orderQuery(context.order_id ?? ''), enabled: !!context.order_id });
  const line = order.data?.lines[0];
  const listingId = context.listing_id ?? line?.listing_id ?? '';
  const listing = useQuery({
    ...listingQuery(listingId),
    enabled: !!context.listing_id,
    staleTime: 300_000,
    retry: false,
  });
  return {
    listingId,
    title: line ? `${t.orders.order}: ${line.title}` : (listing.data?.title ?? ''),
    address: context.order_id ? `/orders/${context.order_id}` : `/listings/${listingId}`,
  };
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
  const last = room.last_message;
  return (
    <li>
      <NavLink className={room.unread > 0 ? 'room unread' : 'room'} to={`/messages/${room.id}`}>
        <Avatar id={partner?.id ?? ''} name={partner?.display_name ?? ''} />
        <span className="room-text">
          <strong>{partner?.display_name}</strong>
          <span className="room-subject">{subject.title}</span>
          <span className="room-last">
            {last && last.sender_id === me?.id && `${t.messages.you}: `}
            {last?.case_id && t.moderation.hiddenMessage}
            {last?.deleted ? t.messages.deleted : last?.text || (last?.image && t.pictures.one)}
          </span>
        </span>
        <span className="room-side">
          {last && <time dateTime={last.created_at}>{formatRecent(last.created_at)}</time>}
          {room.unread > 0 && (
            <span className="count">
              {room.unread} <span className="hidden">{t.messages.unread}</span>
            </span>
          )}
        </span>
      </NavLink>
    </li>
  );
}

export function AllRooms({ archived = false }) {
  const t = useTexts();
  const query = useInfiniteQuery(roomsQuery(archived ? { archived: 'true' } : {}));
  return (
    <>
      <Load query={{ ...query, data: query.data?.pages.flatMap((page) => page.data) }}>
        {(rooms) =>
          rooms.length === 0 ? (
            <Message
              icon="messages"
              title={archived ? t.messages.noneArchived : t.messages.none}
              text={archived ? undefined : t.messages.noneText}
            />
          ) : (
            <RoomList rooms={rooms} />
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}
