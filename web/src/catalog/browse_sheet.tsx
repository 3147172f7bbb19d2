/** The sheet in which a narrow screen shows filters. Each choice applies at once, and the button counts the results. */
import './browse_sheet.css';

import { type ReactNode, useEffect, useRef } from 'react';
import { NavigationType, useBlocker } from 'react-router';

import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';

interface FilterSheetProps {
  /** The number of results, if it is known. */
  count: number | undefined;
  clearButton: ReactNode;
  onClose: () => void;
  children: ReactNode;
}

export function FilterSheet({ count, clearButton, onClose, children }: FilterSheetProps) {
  const t = useTexts();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const close = () => dialog.current?.close();
  // Back closes the sheet, and keeps the list with its filters.
  const { state } = useBlocker(({ historyAction }) => historyAction === NavigationType.Pop && !!dialog.current?.open);
  useEffect(() => {
    if (state === 'blocked') dialog.current?.close();
  }, [state]);
  return (
    <dialog
      ref={dialog}
      className="filter-sheet"
      aria-labelledby="filter-sheet"
      onClose={onClose}
      onClick={({ target }) => target === dialog.current && close()}
    >
      <div className="sheet-body">
        <div className="sheet-bar">
          <h2 id="filter-sheet">{t.browse.filters({ count: 0 })}</h2>
          <Button kind="round" aria-label={t.actions.close} onPress={close}>
            <Icon name="close" />
          </Button>
        </div>
        <div className="filter-panel">{children}</div>
        <div className="sheet-bar">
          {clearButton}
          <Button kind="primary" aria-live="polite" onPress={close}>
            {count === undefined ? t.filterSheet.show : t.filterSheet.showCount({ count })}
          </Button>
        </div>
      </div>
    </dialog>
  );
}
