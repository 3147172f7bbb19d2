import { Link } from 'react-router';

import { Problem } from '../api/client';
import { storefront } from '../market/storefront';
import { formatWait } from '../texts/format';
import { currentLanguage, textOf, type Texts, useTexts } from '../texts/language';
import { Icon } from './icons';

/** Explains the `meta.reason` with which the settings of the market forbid a purchase. */
export function saleRefusalText(t: Texts, reason: unknown): string | undefined {
  if (reason === 'classified_ad') return t.classified.notForCart;
  if (reason === 'currency_not_allowed') return t.cart.currencyNotAllowed;
}

/** Names the limit that the file of a picture has exceeded. */
function pictureLimitText(t: Texts, { code, meta }: Problem): string | undefined {
  if (code === 'image_too_large' && meta.side_max)
    return t.pictures.pixelsMax({ megapixels: Number(meta.pixels_max) / 1e6, side: Number(meta.side_max) });
  if (code === 'payload_too_large' && meta.max_bytes)
    return t.pictures.bytesMax({ mebibytes: Number(meta.max_bytes) / 2 ** 20 });
}

function rateLimitText(t: Texts, { meta }: Problem): string {
  const reason = textOf(t.refusals, String(meta.reason)) ?? t.problems.rate_limited;
  return meta.retry_after_ms
    ? `${reason} ${t.states.tryAgainAt({ when: formatWait(Number(meta.retry_after_ms)) })}`
    : reason;
}

/** Our own words for the problems that people meet. The API's English details serve for the others. */
export function problemText(t: Texts, error: Error): string {
  if (!(error instanceof Problem)) return t.problems.unreachable;
  if (error.code === 'unauthenticated' && storefront().membership) return t.problems.members_sign_in;
  if (error.code === 'rate_limited') return rateLimitText(t, error);
  if (error.code === 'content_blocked' && error.meta.words)
    return t.states.linkRefused({ words: String(error.meta.words) });
  if (error.code === 'held_words') return error.detail;
  if (error.meta.reason === 'tax_data_missing') return t.refusals.tax_data_missing;
  if (error.meta.reason === 'return_country') return t.refusals.return_country;
  if (error.meta.reason === 'other_checkout') return t.refusals.other_checkout;
  if (error.meta.reason === 'payment_review') return t.refusals.payment_review;
  if (error.meta.reason === 'edit_in_review') return t.refusals.edit_in_review;
  if (error.code === 'money_open' && storefront().auctions) return `${t.problems.money_open} ${t.refusals.openAuction}`;
  if (error.meta.scope === 'bids') return t.auctions.tooMany({ limit: Number(error.meta.limit) });
  if (error.code === 'too_much_reserved') return t.states.tooMuchReserved({ limit: Number(error.meta.limit) });
  if (error.code === 'coupon_unavailable')
    return `${error.meta.coupon_code}: ${textOf(t.coupons.reasons, String(error.meta.reason))}`;
  if (error.code === 'signup_denied') return t.security.denied[error.meta.reason as keyof typeof t.security.denied];
  if (error.code === 'credit_exhausted' || error.meta.reason === 'bundle_discount')
    return textOf(t.refusals, String(error.meta.reason)) ?? t.problems.internal;
  const own = saleRefusalText(t, error.meta.reason) ?? pictureLimitText(t, error) ?? textOf(t.problems, error.code);
  return own ?? (currentLanguage() === 'en' && error.detail ? error.detail : t.problems.internal);
}

/** A refusal beside the thing that it concerns. */
export function ProblemNote({ error, children }: { error?: Error | null; children?: React.ReactNode }) {
  const t = useTexts();
  if (!error && !children) return null;
  return (
    <div className="problem-note" role="alert">
      <Icon name="warning" />
      <div>
        {children ?? problemText(t, error!)}
        {error instanceof Problem && error.meta.reason === 'payment_review' && (
          <p>
            <Link to="/support">{t.credit.ask}</Link>
          </p>
        )}
        {error instanceof Problem && error.code === 'members_only' && (
          <p>
            <Link to="/membership">{t.membership.title}</Link>
          </p>
        )}
      </div>
    </div>
  );
}
