import { useState } from 'react';

import { directionOf } from '../../../texts/locale';
import { placeholdersOf } from '../../../texts/message';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { useDraft } from '../draft';
import { Setting } from '../fields';
import { limits } from '../limits';
import { LocalProblem } from '../local_problem';
import type { Catalogue } from './search';
import { mistakeIn, ownTextsOf } from './text_file';

const charactersPerRow = 45;

/** One text of the draft's language at `index`. Its English original is the label of the field. */
export function TextRow({ index, textKey, catalogue }: { index: number; textKey: string; catalogue: Catalogue }) {
  const t = useOwnerTexts().editors.texts;
  const { draft, change } = useDraft();
  const { code } = draft.languages[index]!;
  const original = catalogue.originals[textKey];
  const builtIn = catalogue.builtIn[textKey] ?? '';
  const own = catalogue.own[textKey];
  // An emptied field means the built-in text, but must stay empty for the next key press.
  const [isEmptied, setEmptied] = useState(false);
  const value = own ?? (isEmptied ? '' : builtIn);

  function write(text: string) {
    setEmptied(text === '');
    const texts = ownTextsOf({ ...catalogue.own, [textKey]: text }, catalogue.builtIn);
    change((next) => (next.languages[index]!.texts = texts));
  }
  const pointer = `/languages/${index}/texts/${textKey}`;
  const mistake = own === undefined ? undefined : mistakeIn(own, original);
  const placeholders = placeholdersOf(original ?? '').map((name) => `{${name}}`);
  const key = <code>{textKey}</code>;
  return (
    <li className="text-row" data-changed={own !== undefined || undefined}>
      <LocalProblem pointer={pointer} text={mistake && t.mistakes[mistake]}>
        <Setting
          pointer={pointer}
          label={original ?? textKey}
          beside={key}
          hint={placeholders.length > 0 ? t.placeholders({ names: placeholders.join(', ') }) : undefined}
        >
          {(control) => (
            <textarea
              {...control}
              lang={code}
              dir={directionOf(code)}
              rows={Math.ceil(Math.max(value.length, builtIn.length, 1) / charactersPerRow)}
              maxLength={limits.messageLength}
              placeholder={builtIn}
              value={value}
              onChange={({ target }) => write(target.value)}
            />
          )}
        </Setting>
      </LocalProblem>
      {own !== undefined && (
        <Button kind="plain" onPress={() => write(builtIn)}>
          {t.reset}
        </Button>
      )}
    </li>
  );
}
