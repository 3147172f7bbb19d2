/** Solves a proof of work with ALTCHA's widget. Only its `external` build works within our security policy. */
import 'altcha/external';

import styles from 'altcha/altcha.css?url';
import type {} from 'altcha/types/react';
import Solver from 'altcha/workers/pbkdf2?worker';
import { useLayoutEffect } from 'react';

import { workPrompt } from '../api/prompts';
import { currentLanguage, useTexts } from '../texts/language';
import { Button } from '../ui/button';

$altcha.algorithms.set('PBKDF2/SHA-256', () => new Solver());
$altcha.defaults.set({ hideFooter: true, hideLogo: true, humanInteractionSignature: false });

const show = (dialog: HTMLDialogElement | null) => dialog?.showModal();
const cancel = () => workPrompt.finish(false);
const succeed = (event: Event) => workPrompt.finish((event as CustomEvent<{ payload: string }>).detail.payload);

function watch(widget: HTMLElement) {
  widget.addEventListener('verified', succeed);
  return () => widget.removeEventListener('verified', succeed);
}

export default function WorkDialog() {
  const { signUp, actions } = useTexts();
  const { title, why, label, verifying, error } = signUp.work;
  const language = currentLanguage().toLowerCase();
  // The widget gets the shop's texts, so that it also has the languages that the owner adds.
  useLayoutEffect(() => {
    $altcha.i18n.set(language, { ...$altcha.i18n.get('en'), label, verifying, error, expired: error });
  }, [language, label, verifying, error]);
  return (
    <dialog ref={show} className="proof" aria-labelledby="work-title" aria-describedby="work-why" onClose={cancel}>
      <link rel="stylesheet" href={styles} />
      <div className="stacked">
        <h2 id="work-title">{title}</h2>
        <p id="work-why" className="quiet">
          {why}
        </p>
        <altcha-widget ref={watch} challenge="/v1/challenge" auto="onload" language={language} />
        <Button onPress={cancel}>{actions.cancel}</Button>
      </div>
    </dialog>
  );
}
