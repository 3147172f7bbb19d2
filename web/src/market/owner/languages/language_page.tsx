/** One language: its name, and every text of the shop and the mails. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { baseOf } from '../../../texts/locale';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Load } from '../../../ui/page';
import { useDraft } from '../draft';
import { Trail } from '../entry_link';
import { ChoiceSetting, TextSetting } from '../fields';
import { limits } from '../limits';
import { OwnerPage, Panel } from '../owner_page';
import { DownloadButton } from './download_button';
import { messagesQuery } from './queries';
import { type Catalogue, findTexts, type Selection, selections } from './search';
import { TextRow } from './text_row';

const rowsPerStep = 25;

interface LanguageProps {
  /** The place of the language in the draft. */
  index: number;
  /** The key of the text that the search begins with. */
  wantedKey?: string;
}

export function LanguagePage({ index, wantedKey }: LanguageProps) {
  const t = useOwnerTexts().editors;
  const { draft, change } = useDraft();
  const { code, name, texts } = draft.languages[index]!;
  const query = useQuery(messagesQuery(code));
  const trail = <Trail steps={[{ to: '/owner/languages', name: t.languages.title }]} current={name || code} />;
  return (
    <OwnerPage title={name || code} intro={trail}>
      <Panel>
        <div className="language-name">
          <TextSetting
            pointer={`/languages/${index}/name`}
            label={t.languages.name}
            maxLength={limits.languageNameLength}
            value={name}
            onChange={(typed) => change((next) => (next.languages[index]!.name = typed))}
          />
          <DownloadButton code={code}>{t.file.download}</DownloadButton>
        </div>
      </Panel>
      <Panel title={t.texts.title} hint={t.texts.hint}>
        <Load query={query}>
          {(messages) => <TextList index={index} wantedKey={wantedKey} catalogue={{ ...messages, own: texts }} />}
        </Load>
      </Panel>
    </OwnerPage>
  );
}

function TextList({ index, wantedKey = '', catalogue }: LanguageProps & { catalogue: Catalogue }) {
  const t = useOwnerTexts().editors.texts;
  const { code } = useDraft().draft.languages[index]!;
  // The matches are kept until the next search, so that a text does not vanish while the owner changes it.
  const searchFor = (words: string, selection: Selection) => {
    return { words, selection, keys: findTexts(catalogue, words, selection), shown: rowsPerStep };
  };
  const [search, setSearch] = useState(() => searchFor(wantedKey, 'all'));
  const { words, selection, keys, shown } = search;
  const offered = selections.filter((one) => one !== 'untranslated' || baseOf(code) !== 'en');
  return (
    <>
      <div className="text-search" role="search">
        <TextSetting
          pointer="/search"
          label={t.search}
          placeholder={t.searchExample}
          value={words}
          onChange={(typed) => setSearch(searchFor(typed, selection))}
        />
        <ChoiceSetting
          pointer="/search"
          label={t.show}
          value={selection}
          choices={(['all', ...offered] as const).map((id) => ({ id, name: t.selections[id] }))}
          onChange={(chosen) => setSearch(searchFor(words, chosen))}
        />
      </div>
      <p className="quiet" role="status">
        {t.found({ count: keys.length })}
      </p>
      {keys.length > 0 && (
        <ul className="text-rows">
          {keys.slice(0, shown).map((key) => (
            <TextRow key={key} index={index} textKey={key} catalogue={catalogue} />
          ))}
        </ul>
      )}
      {keys.length > shown && (
        <div className="buttons">
          <Button onPress={() => setSearch({ ...search, shown: shown + rowsPerStep })}>{t.more}</Button>
        </div>
      )}
    </>
  );
}
