import { useOwnerTexts } from '../../texts/owner_texts';
import { translate } from '../storefront';
import { useDraft } from './draft';
import { type SettingProps, TextSetting } from './fields';
import { limits } from './limits';
import type { Translated } from './settings';

interface TranslatedProps extends SettingProps<Translated> {
  /** More than one makes it a field for running text. */
  rows?: number;
  autoFocus?: boolean;
}

/** A text in each language of the market. While one is empty, its placeholder shows a text of another language. */
export function TranslatedField({ value, onChange, rows = 1, ...field }: TranslatedProps) {
  const t = useOwnerTexts().owner;
  const { draft, language, setLanguage } = useDraft();
  function write(text: string) {
    const next = { ...value, [language]: text };
    if (text === '') delete next[language];
    onChange(next);
  }
  const tabs = draft.languages.length > 1 && (
    <div className="language-tabs">
      {draft.languages.map(({ code, name }) => (
        <button
          key={code}
          type="button"
          title={value[code] ? name : t.fields.untranslated({ language: name })}
          aria-pressed={code === language}
          data-filled={value[code] && true}
          onClick={() => setLanguage(code)}
        >
          {code}
        </button>
      ))}
    </div>
  );
  return (
    <TextSetting
      {...field}
      rows={rows}
      beside={tabs}
      lang={language}
      maxLength={rows > 1 ? limits.paragraphsLength : limits.lineLength}
      placeholder={translate(value)}
      value={value[language] ?? ''}
      onChange={write}
    />
  );
}
