/** The editor of one language's synonyms. */
import { useState } from 'react';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Badge } from '../badge';
import { isSame } from '../document';
import { useDraft, useProblem } from '../draft';
import { ChoiceSetting, TextSetting } from '../fields';
import { LocalProblem } from '../local_problem';
import { Panel } from '../owner_page';
import { firstMistakeIn, type Groups, readGroups, writeGroups } from './synonyms';

interface SynonymsProps {
  /** The position of the language in the settings. */
  index: number;
  groups: Groups;
  /** Gets null for the built-in list. */
  onChange: (groups: Groups | null) => void;
  onLanguage: (code: string) => void;
}

export function SynonymsPanel({ index, groups, onChange, onLanguage }: SynonymsProps) {
  const t = useOwnerTexts().owner.search;
  const { languages } = useDraft().draft;
  const { code, synonyms } = languages[index]!;
  const pointer = `/languages/${index}/synonyms`;
  // The groups lack the commas and empty lines that a person is just typing.
  const [typed, setTyped] = useState('');
  const text = isSame(readGroups(typed), groups) ? typed : writeGroups(groups);
  // Each new line begins as a mistake, so mistakes are shown only after the server has refused one.
  const found = useProblem(pointer) ? firstMistakeIn(text) : undefined;

  function type(next: string) {
    setTyped(next);
    onChange(readGroups(next));
  }
  return (
    <Panel title={t.synonyms} hint={t.synonymsHint}>
      {languages.length > 1 && (
        <ChoiceSetting
          pointer="/language"
          label={t.language}
          value={code}
          choices={languages.map((one) => ({ id: one.code, name: one.name }))}
          onChange={onLanguage}
        />
      )}
      <LocalProblem
        pointer={pointer}
        text={found && t.mistakeAt({ line: found.line, start: found.start, mistake: t.mistakes[found.mistake] })}
      >
        <TextSetting
          pointer={pointer}
          label={t.groups}
          hint={t.groupsHint}
          beside={<Badge tone={synonyms ? 'action' : undefined}>{synonyms ? t.ownList : t.builtInList}</Badge>}
          rows={14}
          lang={code}
          value={text}
          onChange={type}
        />
      </LocalProblem>
      <div className="buttons small">
        <Button isDisabled={!synonyms} onPress={() => onChange(null)}>
          {t.reset}
        </Button>
      </div>
    </Panel>
  );
}
