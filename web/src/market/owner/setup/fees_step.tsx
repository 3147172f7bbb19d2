import { formatMoney } from '../../../texts/format';
import { type OwnerTexts, useOwnerTexts } from '../../../texts/owner_texts';
import type { SettingProblem } from '../draft';
import { TextSetting } from '../fields';
import { type Answers, basisPointsOf, fixedPartOf, type StepProps } from './answers';
import { OptionCards } from './option_cards';

const payers = ['seller', 'buyer', 'none'] as const;

/** In minor units. The percentage of this price is its number of basis points, so the example needs no rounding. */
const examplePrice = 10_000;

export function mistakesInFees(t: OwnerTexts, answers: Answers): SettingProblem[] {
  const mistakes: SettingProblem[] = [];
  if (answers.payer === 'none') return mistakes;
  if (basisPointsOf(answers.percent) === undefined)
    mistakes.push({ pointer: '/fees/0/percent_bp', text: t.owner.problems.percent });
  if (fixedPartOf(answers) === undefined) mistakes.push({ pointer: '/fees/0/fixed', text: t.owner.problems.amount });
  return mistakes;
}

export function FeesStep({ answers, answer }: StepProps) {
  const t = useOwnerTexts().owner.setup;
  return (
    <>
      <OptionCards
        label={t.questions.fees}
        options={payers.map((id) => ({ id, name: t.payers[id], text: t.payerHints[id] }))}
        value={answers.payer}
        onChange={(payer) => answer({ payer })}
      />
      {answers.payer !== 'none' && (
        <>
          <div className="side-by-side">
            <TextSetting
              pointer="/fees/0/percent_bp"
              label={t.percent}
              inputMode="decimal"
              value={answers.percent}
              onChange={(percent) => answer({ percent })}
            />
            <TextSetting
              pointer="/fees/0/fixed"
              label={t.fixed({ currency: answers.currency })}
              inputMode="decimal"
              placeholder="0"
              value={answers.fixed}
              onChange={(fixed) => answer({ fixed })}
            />
          </div>
          <Example answers={answers} />
        </>
      )}
    </>
  );
}

function Example({ answers }: { answers: Answers }) {
  const t = useOwnerTexts().owner.setup.example;
  const money = (amount: number) => formatMoney({ amount, currency: answers.currency });
  const fee = (basisPointsOf(answers.percent) ?? 0) + (fixedPartOf(answers) ?? 0);
  const paid = examplePrice + (answers.payer === 'buyer' ? fee : 0);
  const earned = Math.min(fee, paid);
  const amounts = { buyerPays: paid, sellerGets: paid - earned, youEarn: earned };
  return (
    <div className="fee-example">
      <p className="quiet">{t.title({ price: money(examplePrice) })}</p>
      <dl>
        {Object.entries(amounts).map(([name, amount]) => (
          <div key={name}>
            <dt>{t[name as keyof typeof amounts]}</dt>
            <dd>{money(amount)}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
