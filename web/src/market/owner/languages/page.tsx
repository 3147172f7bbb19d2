/** The market's languages. The address selects their list or the texts of one. */
import './page.css';

import { useLocation, useSearchParams } from 'react-router';

import { builtInLanguages } from '../../../texts/built_in';
import { baseOf } from '../../../texts/locale';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Icon } from '../../../ui/icons';
import { Badge } from '../badge';
import { stepsOf } from '../document';
import { ProblemAt, useDraft, useWantedPointer } from '../draft';
import { EntryLink } from '../entry_link';
import { OrderedList } from '../ordered_list';
import { OwnerPage, Panel } from '../owner_page';
import type { MarketLanguage } from '../settings';
import { FilePanel } from './file_panel';
import { LanguagePage } from './language_page';

export default function Languages() {
  const { languages } = useDraft().draft;
  const [query] = useSearchParams();
  const [, wantedIndex, , wantedKey] = stepsOf(useWantedPointer() ?? '');
  const visit = useLocation().key;
  const index = wantedIndex ? Number(wantedIndex) : languages.findIndex(({ code }) => code === query.get('language'));
  return index in languages ? <LanguagePage key={visit} index={index} wantedKey={wantedKey} /> : <ListPage />;
}

function ListPage() {
  const t = useOwnerTexts().editors.languages;
  const { draft, saved, change } = useDraft();
  const missing = builtInLanguages.filter((one) => !draft.languages.some(({ code }) => code === one.code));
  function add(code: string, name: string) {
    // A language that was removed by mistake comes back with its texts.
    const language = saved.languages.find((one) => one.code === code) ?? { code, name, texts: {}, synonyms: null };
    change((next) => next.languages.push(language));
  }
  return (
    <OwnerPage title={t.title} intro={t.intro} aside={<FilePanel />}>
      <Panel title={t.offered} hint={t.offeredHint}>
        <OrderedList
          isCompact
          items={draft.languages}
          nameOf={({ name, code }) => name || code}
          canRemove={() => draft.languages.length > 1}
          onChange={(languages) => change((next) => (next.languages = languages))}
        >
          {(language, index) => <Row language={language} index={index} />}
        </OrderedList>
        <ProblemAt pointer="/languages" />
      </Panel>
      {missing.length > 0 && (
        <Panel title={t.included}>
          <div className="buttons">
            {missing.map(({ code, name, machine_translated }) => (
              <Button key={code} onPress={() => add(code, name)}>
                <Icon name="plus" />
                <span lang={code}>{name}</span>
                {machine_translated && <small>({t.machineTranslated})</small>}
              </Button>
            ))}
          </div>
        </Panel>
      )}
    </OwnerPage>
  );
}

function Row({ language: { code, name, texts }, index }: { language: MarketLanguage; index: number }) {
  const t = useOwnerTexts().editors.languages;
  const builtIn = builtInLanguages.find((one) => one.code === baseOf(code));
  const badges = (
    <>
      {index === 0 && <Badge tone="action">{t.default}</Badge>}{' '}
      {builtIn?.machine_translated && <Badge>{t.machineTranslated}</Badge>}
    </>
  );
  return (
    <EntryLink
      to={`/owner/languages?language=${code}`}
      pointer={`/languages/${index}`}
      name={name || code}
      badges={badges}
      details={[builtIn ? t.builtIn : t.byFile, t.ownCount({ count: Object.keys(texts).length })]}
    />
  );
}
