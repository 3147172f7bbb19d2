/** The switches and details of what the law asks of a marketplace. */
import type { ReactNode } from 'react';

import { digitsOf } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { ManualLink } from '../../../ui/guide_link';
import { Button } from '../../../ui/button';
import { Checkbox } from '../../../ui/forms/checkbox';
import { useDraft } from '../draft';
import { TextSetting } from '../fields';
import { NumberSetting } from '../number_setting';
import { OwnerPage, Panel } from '../owner_page';
import { type Duties, dutiesOf, withEuDuties } from './preset';

export default function DutiesPage() {
  const t = useOwnerTexts().duties;
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Preset />
      <SellerKinds />
      <Notices />
      <SellerReport />
      <VatRecords />
      <Invoices />
      <Panel title={t.notCovered} hint={t.notCoveredHint}>
        <ManualLink page="rules/duties" />
      </Panel>
    </OwnerPage>
  );
}

/** Returns one duty of the draft, and a function that changes members of it. */
function useDuty<Name extends keyof Duties>(name: Name) {
  const { draft, change } = useDraft();
  const set = (members: Partial<Duties[Name]>) =>
    change((next) => {
      const duties = dutiesOf(next);
      next.duties = { ...duties, [name]: { ...duties[name], ...members } };
    });
  return [dutiesOf(draft)[name], set] as const;
}

function Preset() {
  const t = useOwnerTexts().duties.preset;
  const { draft, change } = useDraft();
  const isUsed = Object.values(dutiesOf(draft)).every((duty) => duty?.on);
  const actions = !isUsed && (
    <Button kind="primary" onPress={() => change((next) => (next.duties = withEuDuties(next, true)))}>
      {t.use}
    </Button>
  );
  return <Panel title={t.title} hint={isUsed ? t.used : t.hint} actions={actions} />;
}

function Duty({ name, whileOff, children }: { name: keyof Duties; whileOff?: ReactNode; children?: ReactNode }) {
  const t = useOwnerTexts();
  const [duty, set] = useDuty(name);
  const on = duty?.on ?? false;
  return (
    <Panel title={t.owner.parts[name]} hint={t.duties.hints[name]}>
      <Checkbox checked={on} onChange={({ target }) => set({ on: target.checked })}>
        {t.duties.switches[name]}
      </Checkbox>
      {on ? children : whileOff}
    </Panel>
  );
}

interface RangeProps {
  duty: keyof Duties;
  member: 'withdrawal_days' | 'private_return_days' | 'keep_years';
  range: [min: number, max: number];
  value: number;
  onChange: (value: number) => void;
}

function RangeSetting({ duty, member, range: [min, max], value, onChange }: RangeProps) {
  const t = useOwnerTexts();
  return (
    <NumberSetting
      pointer={`/duties/${duty}/${member}`}
      label={t.owner.parts[member]}
      hint={t.duties.hints[member]}
      problem={value < min || value > max ? t.duties.range({ min, max }) : undefined}
      empty={0}
      value={value}
      onChange={(typed) => onChange(typed ?? 0)}
    />
  );
}

function SellerKinds() {
  const [duty, set] = useDuty('seller_kinds');
  return (
    <Duty name="seller_kinds">
      <div className="side-by-side">
        <RangeSetting
          duty="seller_kinds"
          member="withdrawal_days"
          range={[14, 100]}
          value={duty.withdrawal_days}
          onChange={(withdrawal_days) => set({ withdrawal_days })}
        />
        <RangeSetting
          duty="seller_kinds"
          member="private_return_days"
          range={[2, 100]}
          value={duty.private_return_days}
          onChange={(private_return_days) => set({ private_return_days })}
        />
      </div>
    </Duty>
  );
}

const breaches = ['spam', 'fraud', 'abuse', 'prohibited_items', 'contact_details', 'linked_account', 'other'] as const;

function Notices() {
  const t = useOwnerTexts();
  const [{ clauses }, set] = useDuty('notices');
  function setClause(breach: string, typed: string) {
    const filled = Object.entries({ ...clauses, [breach]: typed }).filter(([, clause]) => clause);
    set({ clauses: filled.length > 0 ? Object.fromEntries(filled) : null });
  }
  return (
    <Duty name="notices">
      <strong>{t.owner.parts.clauses}</strong>
      <p className="quiet">{t.duties.hints.clauses}</p>
      <div className="side-by-side wide">
        {breaches.map((breach) => (
          <TextSetting
            key={breach}
            pointer={`/duties/notices/clauses/${breach}`}
            label={t.owner.parts[breach]}
            maxLength={200}
            value={clauses?.[breach] ?? ''}
            onChange={(typed) => setClause(breach, typed)}
          />
        ))}
      </div>
    </Duty>
  );
}

function SellerReport() {
  const { duties: t, owner } = useOwnerTexts();
  const { draft } = useDraft();
  const [{ keep_years, limits, includes_limit }, set] = useDuty('seller_report');
  const currencies = new Set([draft.currency, ...draft.currencies, ...limits.map(({ currency }) => currency)]);
  currencies.delete('EUR');
  function setLimit(currency: string, amount: number | null) {
    const others = limits.filter((one) => one.currency !== currency);
    set({ limits: amount ? [...others, { amount, currency }] : others });
  }
  return (
    <Duty name="seller_report">
      <div className="side-by-side">
        <RangeSetting
          duty="seller_report"
          member="keep_years"
          range={[5, 11]}
          value={keep_years}
          onChange={(years) => set({ keep_years: years })}
        />
        {[...currencies].sort().map((currency) => (
          <NumberSetting
            key={currency}
            pointer={`/duties/seller_report/limits/${currency}`}
            label={t.limit({ currency })}
            places={digitsOf(currency)}
            value={limits.find((one) => one.currency === currency)?.amount ?? null}
            onChange={(amount) => setLimit(currency, amount)}
          />
        ))}
      </div>
      <Checkbox
        checked={includes_limit ?? false}
        onChange={({ target }) => set({ includes_limit: target.checked || null })}
      >
        {owner.parts.includes_limit}
      </Checkbox>
    </Duty>
  );
}

function VatRecords() {
  const t = useOwnerTexts();
  const [duty, set] = useDuty('vat_records');
  return (
    <Duty name="vat_records">
      <Checkbox
        checked={duty?.needs_vat_number ?? false}
        onChange={({ target }) => set({ needs_vat_number: target.checked })}
      >
        {t.owner.parts.needs_vat_number}
      </Checkbox>
      <p className="quiet">{t.duties.hints.needs_vat_number}</p>
    </Duty>
  );
}

function Invoices() {
  const t = useOwnerTexts();
  const [duty, set] = useDuty('invoices');
  const text = (member: 'issuer_name' | 'issuer_address' | 'vat_number' | 'note', maxLength: number) => ({
    pointer: `/duties/invoices/${member}`,
    label: t.owner.parts[member],
    maxLength,
    value: duty[member] ?? '',
    onChange: (typed: string) => set({ [member]: typed || null }),
  });
  const declined = (
    <Checkbox checked={duty.declined ?? false} onChange={({ target }) => set({ declined: target.checked || null })}>
      {t.owner.parts.declined}
    </Checkbox>
  );
  return (
    <Duty name="invoices" whileOff={declined}>
      <TextSetting {...text('issuer_name', 200)} />
      <TextSetting {...text('issuer_address', 500)} rows={3} />
      <div className="side-by-side">
        <NumberSetting
          pointer="/duties/invoices/vat_bp"
          label={t.owner.parts.vat_bp}
          hint={t.duties.hints.vat_bp}
          problem={duty.vat_bp > 10_000 ? t.duties.range({ min: 0, max: 100 }) : undefined}
          places={2}
          value={duty.vat_bp}
          onChange={(vat_bp) => set({ vat_bp: vat_bp ?? 0 })}
          empty={0}
          placeholder="0"
        />
        <TextSetting {...text('vat_number', 40)} />
      </div>
      <TextSetting {...text('note', 500)} hint={t.duties.hints.note} rows={2} />
    </Duty>
  );
}
