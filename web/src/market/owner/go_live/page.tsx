/** The page on which the owner ends the trial, after seeing what that removes. */
import '../setup/setup.css';
import './page.css';

import { useState } from 'react';
import { Link } from 'react-router';

import { Problem } from '../../../api/client';
import { formatDate } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Checkbox } from '../../../ui/forms/checkbox';
import { Form } from '../../../ui/forms/form';
import { Load } from '../../../ui/page';
import { ProblemNote } from '../../../ui/problem';
import { useStorefront } from '../../storefront';
import { NewSheet } from '../backups/new_sheet';
import { stepsOf, useChecklist } from '../checklist_query';
import { OwnerPage, Panel } from '../owner_page';
import { OptionCards } from '../setup/option_cards';
import { type Target, type Trial, useTrial } from './trial_query';

export default function GoLive() {
  const t = useOwnerTexts().owner.goLive;
  const { query, end, isEnding } = useTrial();
  const mode = query.data?.payment_mode;
  if (isEnding) {
    return (
      <OwnerPage key="ending" title={t.ending}>
        <Panel>
          <progress className="trial-progress" aria-label={t.ending} />
          <p role="status">{t.endingHint}</p>
        </Panel>
      </OwnerPage>
    );
  }
  if (mode === 'live' || mode === 'none') {
    return (
      <OwnerPage title={t.live} intro={t.modes[mode]}>
        <div className="buttons">
          <Link className="button primary" to="/owner">
            {t.toChecklist}
          </Link>
        </div>
        <NewSheet />
        {query.data?.last_failure && <LastFailure {...query.data.last_failure} />}
        {mode === 'none' && <Decision choices={query.data!.choices} onEnd={end} isLive />}
      </OwnerPage>
    );
  }
  return (
    <OwnerPage
      title={mode === 'test' ? t.testing : t.title}
      intro={mode && t.modes[mode === 'test' ? mode : 'sandbox']}
    >
      {mode === 'test' && <NewSheet />}
      <Load query={query}>
        {(trial) => (
          <>
            {trial.last_failure && <LastFailure {...trial.last_failure} />}
            <Consequences counts={trial.to_remove} />
            <OpenSteps />
            <Decision choices={trial.choices} onEnd={end} />
          </>
        )}
      </Load>
    </OwnerPage>
  );
}

function LastFailure({ at, detail }: { at: string; detail: string }) {
  const t = useOwnerTexts().owner.goLive;
  return (
    <ProblemNote>
      <strong>{t.failed({ time: formatDate(at, { dateStyle: 'medium', timeStyle: 'short' }) })}</strong>
      <p className="trial-detail" lang="en">
        {detail}
      </p>
    </ProblemNote>
  );
}

function Consequences({ counts }: { counts: Trial['to_remove'] }) {
  const t = useOwnerTexts().owner.goLive;
  return (
    <>
      <Panel title={t.removed}>
        <ul className="trial-list">
          {(['orders', 'payouts', 'coupons', 'invoices'] as const)
            .filter((name) => counts[name] > 0)
            .map((name) => (
              <li key={name}>
                <strong>{t.counts[name]({ count: counts[name] })}</strong>
              </li>
            ))}
          <li>{t.removedTrade}</li>
          <li>{t.removedMoney}</li>
        </ul>
      </Panel>
      <Panel title={t.kept}>
        <p>{t.keptAll}</p>
      </Panel>
    </>
  );
}

function OpenSteps() {
  const t = useOwnerTexts().owner;
  const list = useChecklist().data;
  // Payments and labels can be completed only after the trial.
  const open = (list ? stepsOf(list) : []).filter(
    ({ item, status }) => status === 'open' && item !== 'payments' && item !== 'labels',
  );
  if (open.length === 0) return null;
  return (
    <Panel title={t.goLive.open} hint={t.goLive.openHint}>
      <ul className="trial-list">
        {open.map(({ item }) => (
          <li key={item}>{t.checklist.items[item]}</li>
        ))}
      </ul>
      <div className="buttons">
        <Link className="button plain" to="/owner">
          {t.goLive.toChecklist}
        </Link>
      </div>
    </Panel>
  );
}

/** The obstacles that the owner removes by connecting a service, each with the service's form. */
const serviceForms: Record<string, string | undefined> = { no_keys: 'stripe', no_mail: 'mail', no_backups: 'backups' };

interface DecisionProps {
  choices: Trial['choices'];
  onEnd: (target: Target) => Promise<void>;
  /** The market is live without payments, and can only add them. */
  isLive?: boolean;
}

function Decision({ choices, onEnd, isLive }: DecisionProps) {
  const t = useOwnerTexts().owner.goLive;
  const withKeys = choices.find(({ target, obstacle }) => target !== 'none' && obstacle?.reason !== 'no_keys');
  const { has_checkout, extras } = useStorefront();
  const [target, setTarget] = useState<Target>(
    has_checkout || extras || isLive ? (withKeys?.target ?? 'live') : 'none',
  );
  const obstacle = choices.find((one) => one.target === target)?.obstacle;
  const options = choices.map(({ target: id }) => ({ id, name: t.targets[id], text: t.targetHints[id] }));
  const [refusal, setRefusal] = useState<{ target: Target; detail: string }>();
  async function end() {
    setRefusal(undefined);
    await onEnd(target).catch((error: unknown) => {
      // The form's own text for this code would hide the cause.
      if (!(error instanceof Problem) || error.code !== 'invalid_transition') throw error;
      setRefusal({ target, detail: error.detail });
    });
  }
  return (
    <Panel title={isLive ? t.addPayments : t.choose} hint={isLive && t.addPaymentsHint}>
      {!isLive && <OptionCards label={t.choose} options={options} value={target} onChange={setTarget} />}
      {obstacle && serviceForms[obstacle.reason] ? (
        <p>
          <Link className="trial-detail" to={`/owner/services#${serviceForms[obstacle.reason]}`}>
            {t.obstacles[obstacle.reason]}
          </Link>
        </p>
      ) : obstacle ? (
        <ProblemNote>
          {t.obstacles[obstacle.reason]}
          <p className="trial-detail" lang="en">
            {obstacle.detail}
          </p>
        </ProblemNote>
      ) : (
        <Form key={target} submit={isLive ? t.addPayments : t.title} onSubmit={end}>
          <p className="quiet">{t.pause}</p>
          {!isLive && <Checkbox required>{t.confirm}</Checkbox>}
          {refusal?.target === target && (
            <ProblemNote>
              {t.refused}
              <p className="trial-detail" lang="en">
                {refusal.detail}
              </p>
            </ProblemNote>
          )}
        </Form>
      )}
    </Panel>
  );
}
