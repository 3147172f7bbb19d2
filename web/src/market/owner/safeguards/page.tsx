/** The switch and the parts of the safeguards against cheating. */
import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { digitsOf, formatMoney } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { ManualLink } from '../../../ui/guide_link';
import { Checkbox } from '../../../ui/forms/checkbox';
import { useStorefront } from '../../storefront';
import { ProblemAt, useDraft } from '../draft';
import { NumberSetting } from '../number_setting';
import { OwnerPage, Panel } from '../owner_page';
import type { Storefront } from '../settings';
import { ThrowawayDomains } from './throwaway_domains';

type Safeguards = Storefront['safeguards'];
type Amount = 'credit' | 'postage_without_fee' | 'coupon_budget';
type Limit = keyof typeof ranges;
type Rule = Exclude<keyof Safeguards, Amount | Limit | 'on' | 'currency'>;

const ranges = {
  contacts_per_day: { min: 1, max: 100_000 },
  unpaid_pieces: { min: 1, max: 100_000 },
  forms_per_hour: { min: 0, max: 1_000_000 },
  declines_per_hour: { min: 1, max: 1_000_000 },
};
const amountMax = 1_000_000_000_000;
/** In minor units: by how much the postage of the example exceeds the setting. */
const exampleExcess = 1000;
/** The text of the example names this number. */
const exampleUses = 100;

export default function SafeguardsPage() {
  const t = useOwnerTexts().safeguards;
  const [{ on }, set] = useSafeguards();
  const isInForce = useStorefront().safeguards.on;
  const isRefused = useDraft().problems.some(({ pointer }) => pointer.startsWith('/safeguards/'));
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Panel hint={on ? t.isOn : t.isOff}>
        <Checkbox checked={on} onChange={({ target }) => set({ on: target.checked })}>
          {t.switches.on}
        </Checkbox>
        <ProblemAt pointer="/safeguards" />
        <ProblemAt pointer="/safeguards/on" />
      </Panel>
      {on && isInForce && (
        <details className="owner-fold" open={isRefused || undefined}>
          <summary>{t.single}</summary>
          <div className="owner-column">
            <Parts />
          </div>
        </details>
      )}
    </OwnerPage>
  );
}

/**
 * Until the owner has chosen, the document has no safeguards, or amounts without a currency. The storefront has the
 * values in force. Lifted ones are never saved, so that turning the safeguards on restores the earlier ones.
 */
function useSafeguards() {
  const { draft, change } = useDraft();
  const inForce = useStorefront().safeguards;
  const chosen = draft.safeguards;
  const shown = inForce.on && !chosen?.currency ? inForce : (chosen ?? inForce);
  const set = (members: Partial<Safeguards>) =>
    change((next) => (next.safeguards = { ...(inForce.on ? shown : chosen), ...members } as Safeguards));
  return [{ ...shown, currency: shown.currency ?? draft.currency }, set] as const;
}

function Parts() {
  const t = useOwnerTexts().safeguards;
  const [{ credit, postage_without_fee, coupon_budget, currency }] = useSafeguards();
  const money = (amount: number) => formatMoney({ amount, currency }, 'short');
  return (
    <>
      <AmountPart name="credit" example={t.examples.credit({ amount: money(credit) })} />
      <AmountPart
        name="postage_without_fee"
        example={t.examples.postage_without_fee({
          postage: money(postage_without_fee + exampleExcess),
          excess: money(exampleExcess),
        })}
      />
      <AmountPart
        name="coupon_budget"
        example={t.examples.coupon_budget({ discount: money(Math.floor(coupon_budget / exampleUses)) })}
      />
      <RulePart name="payout_checks" />
      <RulePart name="bundle_recount" />
      <RulePart name="staff_second_factor">
        <p>
          <Link to="/account/security">{t.addFactor}</Link>
        </p>
      </RulePart>
      <RulePart name="reserved_names" />
      <RulePart name="spam_holds" />
      <RulePart name="mixed_pages" />
      <LimitPart name="contacts_per_day" />
      <LimitPart name="unpaid_pieces" />
      <LimitPart name="forms_per_hour" />
      <LimitPart name="declines_per_hour" />
      <ThrowawayDomains />
      <Panel title={t.further} hint={t.furtherHint}>
        <ManualLink page="rules/safeguards" />
      </Panel>
    </>
  );
}

function AmountPart({ name, example }: { name: Amount; example: string }) {
  const t = useOwnerTexts();
  const [safeguards, set] = useSafeguards();
  const { currency } = safeguards;
  const max = formatMoney({ amount: amountMax, currency }, 'short');
  return (
    <Panel title={t.owner.parts[name]} hint={t.safeguards.hints[name]}>
      <NumberSetting
        pointer={`/safeguards/${name}`}
        label={t.safeguards.labels[name]({ currency })}
        hint={example}
        problem={safeguards[name] > amountMax ? t.safeguards.tooMuch({ max }) : undefined}
        places={digitsOf(currency)}
        keepsZeros
        empty={0}
        placeholder="0"
        value={safeguards[name]}
        onChange={(amount) => set({ [name]: amount ?? 0 })}
      />
    </Panel>
  );
}

function LimitPart({ name }: { name: Limit }) {
  const t = useOwnerTexts();
  const [{ [name]: value }, set] = useSafeguards();
  const { min, max } = ranges[name];
  return (
    <Panel title={t.owner.parts[name]} hint={t.safeguards.hints[name]}>
      <NumberSetting
        pointer={`/safeguards/${name}`}
        label={t.safeguards.labels[name]}
        problem={value < min || value > max ? t.safeguards.outOfRange({ min, max }) : undefined}
        empty={0}
        placeholder="0"
        value={value}
        onChange={(limit) => set({ [name]: limit ?? 0 })}
      />
    </Panel>
  );
}

function RulePart({ name, children }: { name: Rule; children?: ReactNode }) {
  const t = useOwnerTexts();
  const [safeguards, set] = useSafeguards();
  return (
    <Panel title={t.owner.parts[name]} hint={t.safeguards.hints[name]}>
      <div>
        <Checkbox checked={safeguards[name]} onChange={({ target }) => set({ [name]: target.checked })}>
          {t.safeguards.switches[name]}
        </Checkbox>
        <ProblemAt pointer={`/safeguards/${name}`} />
        <p className="setting-hint">{t.safeguards.examples[name]}</p>
      </div>
      {children}
    </Panel>
  );
}
