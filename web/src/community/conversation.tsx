/** One conversation. Messages that are not sent yet are shown as such. */
import './messages.css';

import { useEffect, useState } from 'react';
import { TextArea } from 'react-aria-components/TextArea';
import { TextField } from 'react-aria-components/TextField';
import { Link, useParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useConversation, useRoom } from './conversation_queries';
import { useIsLive } from '../api/live';
import { discardMessage, postAgain, postMessage, useWaitingMessages, type WaitingMessage } from '../api/outbox';
import { pictureUrl } from '../api/pictures';
import { usePresence } from './presence';
import { queryClient, useMe } from '../api/queries';
import type { Message, Room } from '../api/types';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { Icon } from '../ui/icons';
import { LinePicture } from '../ui/line_picture';
import { BlockButton, CaseNote, ReportButton } from '../ui/moderation';
import { Load, Page, PageHeading } from '../ui/page';
import { Photo } from '../ui/photo';
import { ProblemNote } from '../ui/problem';
import { AllRooms, usePartner, useSubject } from '../ui/rooms';
import { FileButton, UploadList, useFileDrop, useUploads } from '../ui/forms/uploads';

// The server's limits for edits and deletions.
const changePeriodMs = 900_000;
const changeableMessagesMax = 50;

export default function Conversation() {
  const t = useTexts();
  const { id = '' } = useParams();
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
  const subject = useSubject(room);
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
  return (
    <section className="chat-main">
      <header className="chat-head">
        <Link className="button round chat-back" to="/messages" aria-label={t.messages.all}>
          <Icon name="back" />
        </Link>
        {subject.listingId && <LinePicture id={subject.listingId} />}
        <div>
          <PageHeading>{partner?.display_name}</PageHeading>
          {subject.title && <Link to={subject.address}>{subject.title}</Link>}
        </div>
        <Options room={room} />
      </header>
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
              {messages.length + waiting.length === 0 && <li className="quiet chat-note">{t.messages.first}</li>}
              {messages.map((message, index) => (
                <Bubble
                  key={message.seq}
                  message={message}
                  before={messages[index - 1]}
                  isOwn={message.sender_id === me?.id}
                  isAmongLast={messages.length - index <= changeableMessagesMax}
                  onChanged={(changed) => add([changed])}
                />
              ))}
              {waiting.map((message) => (
                <WaitingBubble key={message.client_msg_id} message={message} />
              ))}
            </ol>
          )}
        </Load>
      </div>
      <p className="chat-state" role="status">
        {!isLive && query.data && t.messages.reconnecting}
        {isLive &&
          partner &&
          (isTyping || isHere) &&
          t.messages[isTyping ? 'typing' : 'here']({ name: partner.display_name ?? '' })}
      </p>
      {room.partner_restricted && <p className="quiet chat-note">{t.messages.partnerRestricted}</p>}
      {room.blocked ? (
        <p className="quiet chat-note">{t.problems.user_blocked}</p>
      ) : (
        <Composer onTyping={reportTyping} onSend={(text, image) => me && postMessage(me.id, room.id, text, image)} />
      )}
    </section>
  );
}

function Options({ room }: { room: Room }) {
  const t = useTexts();
  const partner = usePartner(room);
  const toggle = useAction(async (option: 'mute' | 'archive') => {
    const path = `/v1/rooms/{id}/${option}` as const;
    const params = { path: { id: room.id } };
    const isOn = option === 'mute' ? room.muted : room.archived;
    const changed = await bodyOf(isOn ? api.DELETE(path, { params }) : api.POST(path, { params, body: {} }));
    queryClient.setQueryData(['rooms', room.id], changed);
  });
  return (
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

const dayOf = (message: Message | undefined) => message && new Date(message.created_at).toDateString();

interface BubbleProps {
  message: Message;
  before?: Message;
  isOwn: boolean;
  isAmongLast: boolean;
  onChanged: (message: Message) => Promise<void>;
}

function Bubble({ message, before, isOwn, isAmongLast, onChanged }: BubbleProps) {
  const t = useTexts();
  const [isEditing, setEditing] = useState(false);
  const isErased = !message.client_msg_id && !message.case_id; // with the sender's account
  const isShown = !message.deleted && !isErased && !message.case_id;
  const isRecent = isAmongLast && Date.now() - Date.parse(message.created_at) < changePeriodMs;
  const path = '/v1/rooms/{id}/messages/{message_id}';
  const params = { path: { id: message.room_id, message_id: message.id } };
  const remove = useAction(async () => onChanged(await bodyOf(api.DELETE(path, { params }))));
  async function save({ text = '' }: Record<string, string>) {
    await onChanged(await bodyOf(api.PATCH(path, { params, body: { text } })));
    setEditing(false);
  }
  return (
    <>
      {dayOf(message) !== dayOf(before) && (
        <li className="quiet chat-note">
          {formatDate(message.created_at, { weekday: 'long', day: 'numeric', month: 'long' })}
        </li>
      )}
      <li className={isOwn ? 'bubble own' : 'bubble'}>
        {isOwn && <span className="hidden">{t.messages.you}: </span>}
        {message.image && !isErased && <Attachment id={message.image} />}
        {isEditing ? (
          <Form
            submit={t.actions.save}
            onSubmit={save}
            actions={<Button onPress={() => setEditing(false)}>{t.actions.cancel}</Button>}
          >
            <Field
              label={t.messages.newText}
              name="text"
              rows={3}
              defaultValue={message.text}
              maxLength={4000}
              isRequired
              autoFocus
            />
          </Form>
        ) : message.case_id ? (
          isOwn ? (
            <CaseNote id={message.case_id} withText />
          ) : (
            <p>
              <i>{t.moderation.hiddenMessage}</i>
            </p>
          )
        ) : (
          <p>{message.deleted || isErased ? <i>{t.messages.deleted}</i> : message.text}</p>
        )}
        <div className="bubble-foot">
          <time dateTime={message.created_at}>{formatDate(message.created_at, { timeStyle: 'short' })}</time>
          {message.version > 1 && isShown && <span className="bubble-state">{t.messages.edited}</span>}
          {!isOwn && isShown && <ReportButton target={message.room_id} item={message.seq} />}
          {!isOwn && !isErased && message.image && (
            <ReportButton target={message.image} label={t.moderation.reportPicture} />
          )}
          {isOwn && isRecent && isShown && !isEditing && (
            <>
              <Button kind="plain" onPress={() => setEditing(true)}>
                {t.actions.edit}
              </Button>
              <Button kind="plain" onPress={() => remove.run()} isPending={remove.isPending}>
                {t.messages.delete}
              </Button>
            </>
          )}
        </div>
        <ProblemNote error={remove.error} />
      </li>
    </>
  );
}

function Attachment({ id }: { id: string }) {
  const t = useTexts();
  return (
    <a href={pictureUrl(id, 1600)} target="_blank">
      <Photo id={id} sizes="16rem" alt={t.pictures.one}>
        {t.pictures.unavailable}
      </Photo>
    </a>
  );
}

function WaitingBubble({ message }: { message: WaitingMessage }) {
  const t = useTexts();
  return (
    <li className={`bubble own waiting-bubble ${message.refusal ? 'refused' : ''}`}>
      {message.image && <Attachment id={message.image} />}
      <p>{message.text}</p>
      {message.refusal ? (
        <>
          <span role="alert">{t.messages.refused}</span>
          <Button kind="plain" onPress={() => postAgain(message)}>
            {t.states.tryAgain}
          </Button>
          <Button kind="plain" onPress={() => discardMessage(message.client_msg_id)}>
            {t.actions.remove}
          </Button>
        </>
      ) : (
        <span className="bubble-state">
          <Icon name="clock" /> {t.messages.waiting}
        </span>
      )}
    </li>
  );
}

function Composer({
  onSend,
  onTyping,
}: {
  onSend: (text: string, image?: string) => void;
  onTyping: (on: boolean) => void;
}) {
  const t = useTexts();
  const [text, setText] = useState('');
  const uploads = useUploads(1);
  const image = uploads.list[0]?.id;
  const isUploading = uploads.list.length > 0 && !image;
  function change(typed: string) {
    setText(typed);
    onTyping(typed !== '');
  }
  function send() {
    if (isUploading || !(text.trim() || image)) return;
    onSend(text.trim(), image);
    uploads.clear();
    change('');
  }
  return (
    <div {...useFileDrop(uploads.add)}>
      <UploadList uploads={uploads} />
      <form
        className="composer"
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <FileButton label={t.pictures.attach} onFiles={uploads.add} isIcon />
        <TextField
          className="field"
          aria-label={t.messages.message}
          value={text}
          onChange={change}
          maxLength={4000}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return;
            event.preventDefault();
            send();
          }}
        >
          <TextArea rows={1} placeholder={t.messages.placeholder} />
        </TextField>
        <Button kind="round" type="submit" aria-label={t.messages.send} isDisabled={isUploading}>
          <Icon name="send" />
        </Button>
      </form>
    </div>
  );
}
