import { type ReactNode, useEffect, useId, useRef } from 'react';

import { useTexts } from '../../texts/language';
import { Button } from '../../ui/button';

interface ConfirmationProps {
  title: string;
  /** The label of the button that goes ahead. */
  confirm: string;
  isPending?: boolean;
  onConfirm: () => void;
  onCancel: () => void;
  children: ReactNode;
}

/** A modal question, open while it is rendered. The focus starts on the button that cancels. */
export function Confirmation({ title, confirm, isPending, onConfirm, onCancel, children }: ConfirmationProps) {
  const t = useTexts();
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} className="confirmation" aria-labelledby={id} onClose={onCancel}>
      <h2 id={id}>{title}</h2>
      {children}
      <div className="buttons">
        <Button onPress={() => dialog.current?.close()}>{t.actions.cancel}</Button>
        <Button kind="primary" isPending={isPending} onPress={onConfirm}>
          {confirm}
        </Button>
      </div>
    </dialog>
  );
}
