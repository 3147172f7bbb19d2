/** Reviews: of an order with the form to write one, and the public lists of a person and a listing. */
import './reviews.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useId, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { useLive } from '../api/live';
import { interruptions, reload, reviewsKey, useMe } from '../api/queries';
import type { Order, Review, ReviewPage } from '../api/types';
import { useStorefront } from '../market/storefront';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { Button } from './button';
import { hasDraft } from './drafts';
import { Field, Form } from './forms/form';
import { Icon } from './icons';
import { ModerationNote, ReportButton } from './moderation';
import { Failure } from './page';
import { usePages } from './rows';

const scale = [1, 2, 3, 4, 5];
const replyItem = 1;

export function OrderReviews({ order, other }: { order: Order; other: string }) {
  const t = useTexts();
  const path = { id: order.id };
  const { data, error, refetch } = useQuery({
    queryKey: ['reviews', order.id, order.status],
    queryFn: () => bodyOf(api.GET('/v1/orders/{id}/reviews', { params: { path } })),
    staleTime: 0,
  });
  useLive('user', ({ type }) => {
    if (type === 'notification.new' || interruptions.includes(type)) void reload('reviews', order.id);
  });
  if (!data) return error && <Failure error={error} onRetry={refetch} />;
  if (!data.can_review && data.data.length === 0) return null;
  const deadline = data.deadline_at && formatDate(data.deadline_at);
  async function submit({ rating, text }: Record<string, string>) {
    const body = { rating: Number(rating), text };
    await bodyOf(api.POST('/v1/orders/{id}/reviews', { params: { path, header: keyed }, body }));
    await reload('reviews');
  }
  return (
    <section className="reviews" aria-labelledby="reviews">
      <h2 id="reviews">{t.reviews.title}</h2>
      {deadline && (
        <p className="quiet">
          {(data.can_review ? t.reviews.yourTurn : t.reviews.waiting)({ name: other, date: deadline })}
        </p>
      )}
      {data.can_review ? (
        <Form draft={`review ${path.id}`} submit={t.reviews.send} onSubmit={submit}>
          <fieldset className="stars">
            <legend>{t.reviews.question({ name: other })}</legend>
            {scale.map((stars) => (
              <label key={stars}>
                <input
                  type="radio"
                  name="rating"
                  value={stars}
                  aria-label={t.reviews.stars({ count: stars })}
                  required
                />
                <Icon name="star" />
              </label>
            ))}
          </fieldset>
          <Field name="text" label={t.reviews.text} hint={t.reviews.hint} rows={3} maxLength={2000} />
        </Form>
      ) : (
        <ul>
          {data.data.map((one) => (
            <ReviewItem key={one.id} review={one} />
          ))}
        </ul>
      )}
    </section>
  );
}

interface ReviewListProps {
  id: string;
  role?: Review['subject_role'];
  /** While it is false, the list sends no request. */
  enabled?: boolean;
  children: ReactNode;
}

/** The reviews about a person in this role; without a role, `id` is a listing. An empty list shows nothing. */
export function ReviewList({ id, role, enabled = true, children }: ReviewListProps) {
  const t = useTexts();
  const heading = useId();
  const { duties } = useStorefront();
  function load(cursor?: string): Promise<ReviewPage> {
    const params = { path: { id }, query: { role, limit: cursor ? 20 : 3, cursor } };
    return bodyOf(api.GET(role ? '/v1/users/{id}/reviews' : '/v1/listings/{id}/reviews', { params }));
  }
  const query = usePages(reviewsKey(id, role), load, { enabled });
  const reviews = query.data ?? [];
  if (reviews.length === 0) return null;
  return (
    <section className="reviews" aria-labelledby={heading}>
      <h2 id={heading}>{children}</h2>
      {duties.seller_kinds.on && <p className="quiet">{t.reviews.checked}</p>}
      <ul>
        {reviews.map((one) => (
          <ReviewItem key={one.id} review={one} />
        ))}
      </ul>
      {query.hasNextPage && (
        <Button onPress={() => query.fetchNextPage()} isPending={query.isFetchingNextPage}>
          {t.reviews.more}
        </Button>
      )}
    </section>
  );
}

function ReviewItem({ review }: { review: Review }) {
  const t = useTexts();
  const me = useMe();
  const [isReplying, setReplying] = useState(() => hasDraft(`reply ${review.id}`));
  const { id, author, subject, reply } = review;
  const canReply = review.allowed_actions.includes('reply');
  async function sendReply({ text = '' }: Record<string, string>) {
    await bodyOf(api.POST('/v1/reviews/{id}/reply', { params: { path: { id } }, body: { text } }));
    await reload('reviews');
  }
  return (
    <li className="review">
      <span className="stars" role="img" aria-label={t.reviews.stars({ count: review.rating })}>
        {scale.map((stars) => (
          <span key={stars} className={stars <= review.rating ? 'given' : undefined}>
            <Icon name="star" />
          </span>
        ))}
      </span>
      {review.text && <p>{review.text}</p>}
      <p className="quiet">
        {author.display_name ? <Link to={`/people/${author.id}`}>{author.display_name}</Link> : t.reviews.formerMember}
        {review.title && ` · ${review.title}`}
        {` · ${formatDate(review.created_at)}`}
      </p>
      {me?.id === author.id ? <ModerationNote status={review.moderation_status} /> : <ReportButton target={id} />}
      {reply?.text && (
        <blockquote>
          <strong>{t.reviews.replyOf({ name: subject.display_name })}</strong>
          <p>{reply.text}</p>
          {me?.id === subject.id ? (
            <ModerationNote status={reply.moderation_status} />
          ) : (
            <ReportButton target={id} item={replyItem} />
          )}
        </blockquote>
      )}
      {canReply && !isReplying && <Button onPress={() => setReplying(true)}>{t.reviews.reply}</Button>}
      {canReply && isReplying && (
        <Form draft={`reply ${id}`} submit={t.reviews.sendReply} onSubmit={sendReply}>
          <Field
            name="text"
            label={t.reviews.yourReply}
            hint={t.reviews.replyHint}
            rows={2}
            isRequired
            autoFocus
            maxLength={2000}
          />
        </Form>
      )}
    </li>
  );
}
