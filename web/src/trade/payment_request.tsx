/**
 * A request that pays. While its outcome is unknown, the page repeats it with the same idempotency key, also after
 * a reload, and offers no other payment.
 */
import './payment_request.css';

import { useEffect, useState } from 'react';

import { spread, useIsMarketBusy } from '../api/busy';
import { Problem } from '../api/client';
import { useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';

/** Later, the buyer must ask for a repetition: it makes the purchase if the first request has never arrived. */
const repeatingMsMax = 10 * 60_000;
const repeatingPauseMs = 5000;

interface Sent<Input> {
  input: Input;
  at: number;
}
const isRecent = ({ at }: Sent<unknown>) => Date.now() - at < repeatingMsMax;

/** Returns the payment that was running when this tab was reloaded. */
function readInterrupted<Input>(name: string): Sent<Input> | undefined {
  const sent = JSON.parse(sessionStorage.getItem(name) ?? 'null') as Sent<Input> | null;
  return sent && isRecent(sent) ? sent : undefined;
}

/** `pay` must make the same request from the same input. `subject` is the id of the checkout or the listing. */
export function usePaymentRequest<Input>(subject: string, pay: (input: Input) => Promise<void>) {
  const name = `payment ${useMe()?.id} ${subject}`;
  const [unknown, setUnknown] = useState<Sent<Input> & { name: string }>();
  function forget() {
    sessionStorage.removeItem(name);
    setUnknown(undefined);
  }
  const action = useAction(async (sent: Sent<Input>) => {
    sessionStorage.setItem(name, JSON.stringify(sent));
    try {
      await pay(sent.input);
      forget();
    } catch (error) {
      if (error instanceof Problem && error.isOutcomeUnknown) return setUnknown({ ...sent, name });
      forget();
      throw error;
    }
  });
  const { run, isPending, error } = action;

  useEffect(() => {
    const interrupted = readInterrupted<Input>(name);
    if (!interrupted) return;
    // eslint-disable-next-line react-hooks/set-state-in-effect -- the request comes from the session's storage
    setUnknown({ ...interrupted, name });
    run(interrupted);
  }, [name, run]);

  const own = unknown?.name === name ? unknown : undefined;
  useEffect(() => {
    if (!own || isPending || !isRecent(own)) return;
    const timer = setTimeout(() => run(own), spread(repeatingPauseMs));
    return () => clearTimeout(timer);
  }, [own, isPending, run]);

  return {
    start: (input: Input) => run({ input, at: Date.now() }),
    /** Is set while the outcome is unknown. */
    repeat: own && (() => run(own)),
    forget,
    isPending,
    error,
  };
}

export function UnknownPayment({ onRepeat, isPending }: { onRepeat: () => void; isPending: boolean }) {
  const t = useTexts();
  return (
    <div className="unknown-payment">
      <p role="status">{t.checkout.unknownPayment}</p>
      <Button onPress={onRepeat} isPending={isPending}>
        {t.checkout.checkPayment}
      </Button>
    </div>
  );
}

/** For a dialog, which covers the same notice of the page. */
export function BusyNote() {
  const t = useTexts();
  return useIsMarketBusy() && <p role="status">{t.states.busy}</p>;
}
