import { useEffect, useRef, useState } from 'react';
import { useSearchParams } from 'react-router';

import { api } from '../api/client';
import { useMe } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { chooseLanguage, currentLanguage, useTexts } from '../texts/language';
import { regionalForm } from '../texts/locale';
import { Button } from './button';

/** The menu of React Aria is too large for the first page, and the oldest browsers have no native popover. */
export function LanguageSwitch() {
  const t = useTexts();
  const me = useMe();
  const { languages } = useStorefront();
  const [address, setAddress] = useSearchParams();
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  function close() {
    setOpen(false);
    button.current?.focus();
  }
  useEffect(() => {
    if (!isOpen) return;
    const listening = new AbortController();
    const { signal } = listening;
    const closeFromOutside = ({ target }: Event) =>
      button.current?.contains(target as Node) || (target as Element).closest?.('.languages') || setOpen(false);
    addEventListener('pointerdown', closeFromOutside, { signal, capture: true });
    addEventListener('keyup', closeFromOutside, { signal }); // the focus has moved on
    addEventListener('keydown', ({ key }) => key === 'Escape' && close(), { signal });
    return () => listening.abort();
  }, [isOpen]);
  if (languages.length < 2) return null;
  function choose(locale: string) {
    close();
    void chooseLanguage(locale);
    // After a reload, the language in the address would win over the chosen one.
    if (address.has('lang'))
      setAddress(
        [...address].filter(([name]) => name !== 'lang'),
        { replace: true, preventScrollReset: true },
      );
    // E-mails are written in the language of the account.
    if (me)
      void api.PATCH('/v1/me', { body: { locale: regionalForm(locale, navigator.languages) } }).catch(() => undefined);
  }
  return (
    <>
      <Button kind="round" ref={button} aria-expanded={isOpen} onPress={() => setOpen(!isOpen)}>
        {currentLanguage().split('-')[0]!.toUpperCase()} <span className="hidden">{t.nav.chooseLanguage}</span>
      </Button>
      <ul className="popover languages" hidden={!isOpen}>
        {languages.map(({ code, name }) => (
          <li key={code}>
            <button
              type="button"
              lang={code}
              aria-current={code === currentLanguage() || undefined}
              onClick={() => choose(code)}
            >
              {name}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
