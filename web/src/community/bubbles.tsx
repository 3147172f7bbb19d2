/** The messages of a conversation, sent and not yet sent. */
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { discardMessage, postAgain, type WaitingMessage } from '../api/outbox';
import { pictureUrl } from '../api/pictures';
import { isPrivateData } from '../api/text_checks';
import type { Message } from '../api/types';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { Icon } from '../ui/icons';
import { CaseNote, ReportButton } from '../ui/moderation';
import { Photo } from '../ui/photo';
import { ProblemNote } from '../ui/problem';
import { DangerNote } from './marks';

// The server's limits for edits and deletions.
const changePeriodMs = 900_000;
export const changeableMessagesMax = 50;

export function Time({ at }: { at: string }) {
  return <time dateTime={at}>{formatDate(at, { timeStyle: 'short' })}</time>;
}

interface BubbleProps {
  message: Message;
  isOwn: boolean;
  isAmongLast: boolean;
  /** The sender, too, is warned under contact or payment data. */
  warnsSender: boolean;
  onChanged: (message: Message) => Promise<void>;
}

export function Bubble({ message, isOwn, isAmongLast, warnsSender, onChanged }: BubbleProps) {
  const t = useTexts();
  const [isEditing, setEditing] = useState(false);
  const isErased = !message.client_msg_id && !message.case_id; // with the sender's account
  const isShown = !message.deleted && !isErased && !message.case_id;
  // eslint-disable-next-line react-hooks/purity -- each render compares with the current time
  const isRecent = isAmongLast && Date.now() - Date.parse(message.created_at) < changePeriodMs;
  const path = '/v1/rooms/{id}/messages/{message_id}';
  const params = { path: { id: message.room_id, message_id: message.id } };
  const remove = useAction(async () => onChanged(await bodyOf(api.DELETE(path, { params }))));
  async function save({ text = '' }: Record<string, string>) {
    await onChanged(await bodyOf(api.PATCH(path, { params, body: { text } })));
    setEditing(false);
  }
  return (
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
      {isShown && (!isOwn || (warnsSender && message.warnings?.some(isPrivateData))) && (
        <DangerNote signs={message.warnings} />
      )}
      <div className="bubble-foot">
        <Time at={message.created_at} />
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

interface WaitingBubbleProps {
  message: WaitingMessage;
  onConfirmed: () => void;
  /** Gets the text of a message that is taken back to be changed. */
  onEdit: (text: string) => void;
}

export function WaitingBubble({ message, onConfirmed, onEdit }: WaitingBubbleProps) {
  const t = useTexts();
  function edit() {
    onEdit(message.text);
    discardMessage(message.client_msg_id);
  }
  function confirm() {
    onConfirmed();
    postAgain(message);
  }
  return (
    <li className={`bubble own waiting-bubble ${message.refusal ? 'refused' : ''}`}>
      {message.image && <Attachment id={message.image} />}
      <p>{message.text}</p>
      {message.heldWords ? (
        <>
          <div className="danger-note" role="alert">
            <Icon name="warning" />
            {t.moderation.heldMessage({ words: message.heldWords })}
          </div>
          <div className="buttons">
            <Button kind="primary" onPress={edit}>
              {t.actions.edit}
            </Button>
            <Button onPress={() => postAgain(message)}>{t.safety.sendAnyway}</Button>
          </div>
        </>
      ) : message.check === 'found' ? (
        <>
          <div className="danger-note" role="alert">
            <Icon name="warning" />
            {t.safety.askBeforeSending}
          </div>
          <div className="buttons">
            <Button kind="primary" onPress={() => discardMessage(message.client_msg_id)}>
              {t.safety.doNotSend}
            </Button>
            <Button onPress={confirm}>{t.safety.sendAnyway}</Button>
          </div>
        </>
      ) : message.refusal ? (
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
