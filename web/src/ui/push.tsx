import './push.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { disablePush, enablePush, pushStatus } from '../api/push';
import { useTexts } from '../texts/language';
import { useAction } from './action';
import { Button } from './button';
import { Icon } from './icons';

const declinedKey = 'push.declined';

/**
 * Turns web push on or off. With `offer` it is a question that appears only until it is answered: show that where a
 * person starts to wait for news. The browser asks for its permission only after a yes.
 */
export function PushSwitch({ offer }: { offer?: string }) {
  const t = useTexts().notifications.push;
  const { data: status, refetch } = useQuery({ queryKey: ['push'], queryFn: pushStatus });
  const [isDeclined, setDeclined] = useState(localStorage.getItem(declinedKey) !== null);
  function decline() {
    localStorage.setItem(declinedKey, 'true');
    setDeclined(true);
  }
  const toggle = useAction(async () => {
    await (status === 'on' ? disablePush().then(decline) : enablePush());
    await refetch();
  });
  if (!status || (offer && (status !== 'off' || isDeclined))) return null;
  return (
    <div className="push-switch">
      <Icon name="bell" />
      <p aria-live="polite">{toggle.error ? t.failed : (offer ?? t.status[status])}</p>
      {(status === 'on' || status === 'off') && (
        <Button onPress={() => toggle.run()} isPending={toggle.isPending}>
          {status === 'on' ? t.turnOff : t.turnOn}
        </Button>
      )}
      {offer && (
        <Button kind="plain" onPress={decline}>
          {t.decline}
        </Button>
      )}
    </div>
  );
}
