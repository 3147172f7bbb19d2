import type { Dispute } from '../../api/types';
import { Badge } from '../../market/owner/badge';
import { currentLanguage } from '../../texts/language';
import { useToolTexts } from '../../texts/tool_texts';

const hourMs = 3_600_000;

/** "in 3 days", "5 hours ago" */
function fromNow(time: string) {
  const hours = (Date.parse(time) - Date.now()) / hourMs;
  const format = new Intl.RelativeTimeFormat(currentLanguage());
  if (Math.abs(hours) >= 48) return format.format(Math.round(hours / 24), 'day');
  return Math.abs(hours) >= 1
    ? format.format(Math.round(hours), 'hour')
    : format.format(Math.round(hours * 60), 'minute');
}

/** How urgent a dispute is, whether it is an appeal, and whose answer it waits for. */
export function DisputeBadges({ dispute }: { dispute: Dispute }) {
  const texts = useToolTexts();
  const t = texts.desks.disputes;
  const { status, deadline_at, resolution, awaits_answer_from: asked } = dispute;
  if (status !== 'under_review' || !deadline_at) return <Badge>{texts.disputes.statuses[status]}</Badge>;
  const when = fromNow(deadline_at);
  // eslint-disable-next-line react-hooks/purity -- each render compares with the current time
  const isOverdue = Date.parse(deadline_at) < Date.now();
  return (
    <>
      <Badge tone={isOverdue ? 'problem' : 'action'}>{isOverdue ? t.overdue({ when }) : t.due({ when })}</Badge>
      {resolution && <Badge>{t.appeal}</Badge>}
      {asked.map((side) => (
        <Badge key={side}>{t.waitsFor({ name: dispute[side as 'buyer' | 'seller'].display_name })}</Badge>
      ))}
    </>
  );
}
