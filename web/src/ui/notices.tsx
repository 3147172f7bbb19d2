/** Short notices at the edge of the page, read by screen readers, such as "In your cart". */
import { useSyncExternalStore } from 'react';
import { Link } from 'react-router';

import { useIsMarketBusy } from '../api/busy';
import { useTexts } from '../texts/language';
import { Button } from './button';
import { Icon } from './icons';

interface Notice {
  text: string;
  link?: { to: string; text: string };
}
let notice: Notice | undefined;
let timer: ReturnType<typeof setTimeout>;
const listeners = new Set<() => void>();

function show(next: Notice | undefined) {
  notice = next;
  for (const listener of listeners) listener();
}
export function notify(text: string, link?: Notice['link']) {
  clearTimeout(timer);
  show({ text, link });
  timer = setTimeout(() => show(undefined), 8000);
}

export function Notices() {
  const t = useTexts();
  const current = useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => notice,
  );
  const isBusy = useIsMarketBusy();
  return (
    <div className="notices" role="status">
      {isBusy && !current && <div className="notice lasting">{t.states.busy}</div>}
      {current && (
        <div className="notice">
          <span>{current.text}</span>
          {current.link && (
            <Link to={current.link.to} onClick={() => show(undefined)}>
              {current.link.text}
            </Link>
          )}
          <Button kind="round" aria-label={t.actions.close} onPress={() => show(undefined)}>
            <Icon name="close" />
          </Button>
        </div>
      )}
    </div>
  );
}
