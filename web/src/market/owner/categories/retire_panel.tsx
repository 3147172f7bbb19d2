import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Panel } from '../owner_page';

interface RetireProps {
  kind: 'category' | 'field';
  isRetired: boolean;
  onChange: (isRetired: boolean) => void;
}

/** Takes the place of deleting for what was saved, because listings may use it. */
export function RetirePanel({ kind, isRetired, onChange }: RetireProps) {
  const t = useOwnerTexts().editors;
  return (
    <Panel title={isRetired ? t.retired : t.notNeeded} hint={t.retireHints[kind]}>
      <div className="buttons">
        <Button onPress={() => onChange(!isRetired)}>{isRetired ? t.useAgain : t.retire}</Button>
      </div>
    </Panel>
  );
}
