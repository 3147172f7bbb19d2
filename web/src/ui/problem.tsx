import { Problem } from '../api/client';
import type { Texts } from '../texts/en';
import { currentLanguage, useTexts } from '../texts/language';
import { Icon } from './icons';

/** Our own words for the problems that people meet. The API's English details serve for the others. */
export function problemText(t: Texts, error: Error): string {
  if (!(error instanceof Problem)) return t.problems.unreachable;
  if (error.code === 'coupon_unavailable')
    return `${error.meta.coupon_code}: ${t.coupons.reasons[String(error.meta.reason)]}`;
  if (error.code === 'signup_denied') return t.security.denied[error.meta.reason as keyof typeof t.security.denied];
  const own = (t.problems as Record<string, string>)[error.code];
  return own ?? (currentLanguage() === 'en' && error.detail ? error.detail : t.problems.internal);
}

/** A refusal beside the thing that it concerns. */
export function ProblemNote({ error, children }: { error?: Error | null; children?: React.ReactNode }) {
  const t = useTexts();
  if (!error && !children) return null;
  return (
    <div className="problem-note" role="alert">
      <Icon name="warning" />
      <div>{children ?? problemText(t, error!)}</div>
    </div>
  );
}
