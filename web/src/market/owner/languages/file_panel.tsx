/** Adds a language, or changes its texts, from a file. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { queryClient } from '../../../api/queries';
import { currentLanguage } from '../../../texts/language';
import { type OwnerTexts, useOwnerTexts } from '../../../texts/owner_texts';
import { problemText } from '../../../ui/problem';
import { Confirmation } from '../confirmation';
import { useDraft } from '../draft';
import { ChoiceSetting, Setting } from '../fields';
import { LocalProblem } from '../local_problem';
import { Panel } from '../owner_page';
import { codeInFileName, languageChoices, nativeName } from './codes';
import { DownloadButton } from './download_button';
import { messagesQuery } from './queries';
import { fileBytesMax, ownTextsOf, readTextFile, type TextFile, UnreadableFile } from './text_file';

/** These fields are no part of the document, so no objection of the server has this pointer. */
const pointer = '/file';

async function read(file: File) {
  if (file.size > fileBytesMax) throw new UnreadableFile('size');
  const { originals } = await queryClient.fetchQuery(messagesQuery('en'));
  const content = readTextFile(new Uint8Array(await file.arrayBuffer()), originals);
  return { content, guess: codeInFileName(file.name) };
}

function refusalText(t: OwnerTexts, error: Error): string {
  if (!(error instanceof UnreadableFile)) return problemText(t, error);
  const { line, reason } = error;
  return line ? t.editors.file.syntaxAt({ line }) : t.editors.file.unreadable[reason];
}

export function FilePanel() {
  const all = useOwnerTexts();
  const t = all.editors.file;
  const { mutate, data, error, reset } = useMutation({ mutationFn: read, networkMode: 'always' });
  function choose({ target }: React.ChangeEvent<HTMLInputElement>) {
    if (target.files?.[0]) mutate(target.files[0]);
    target.value = ''; // or the corrected file could not be chosen again
  }
  return (
    <Panel title={t.title} hint={t.hint}>
      <div className="buttons">
        <DownloadButton code="en">{t.downloadEnglish}</DownloadButton>
      </div>
      <LocalProblem pointer={pointer} text={error ? refusalText(all, error) : undefined}>
        <Setting pointer={pointer} label={t.choose} hint={t.chooseHint}>
          {(control) => <input {...control} type="file" accept=".json,.txt,application/json" onChange={choose} />}
        </Setting>
      </LocalProblem>
      {data && <Question {...data} onClose={reset} />}
    </Panel>
  );
}

/** The name of the file only suggests its language: a translator may have kept "en.json". */
function Question({ content, guess, onClose }: { content: TextFile; guess?: string; onClose: () => void }) {
  const t = useOwnerTexts().editors.file;
  const { draft, change } = useDraft();
  const [code, setCode] = useState(guess ?? '');
  const [isMissed, setMissed] = useState(false);
  const builtIn = useQuery({ ...messagesQuery(code), enabled: code !== '' }).data?.builtIn;
  const existing = draft.languages.find((one) => one.code === code);
  const others = [...draft.languages.map((one) => one.code), ...(guess ? [guess] : [])];

  function load() {
    if (!builtIn) return setMissed(true);
    const texts = ownTextsOf({ ...existing?.texts, ...content.messages }, builtIn);
    change(({ languages }) => {
      const language = languages.find((one) => one.code === code);
      if (language) language.texts = texts;
      else languages.push({ code, name: nativeName(code), texts, synonyms: null });
    });
    onClose();
  }
  const count = builtIn && Object.keys(ownTextsOf(content.messages, { ...builtIn, ...existing?.texts })).length;
  return (
    <Confirmation
      title={t.question}
      confirm={t.load}
      isPending={!!code && !builtIn}
      onConfirm={load}
      onCancel={onClose}
    >
      <LocalProblem pointer={pointer} text={isMissed && !code ? t.noLanguage : undefined}>
        <ChoiceSetting
          pointer={pointer}
          label={t.language}
          value={code}
          choices={[{ id: '', name: t.chooseLanguage }, ...languageChoices(currentLanguage(), others)]}
          onChange={setCode}
        />
      </LocalProblem>
      <p role="status">{count !== undefined && t[existing ? 'changes' : 'adds']({ count })}</p>
      {content.mistakes.length > 0 && <Mistakes mistakes={content.mistakes} />}
    </Confirmation>
  );
}

function Mistakes({ mistakes }: Pick<TextFile, 'mistakes'>) {
  const t = useOwnerTexts().editors;
  const title = t.file.leftOut({ count: mistakes.length });
  return (
    <section className="file-mistakes" aria-label={title} tabIndex={0}>
      <strong>{title}</strong>
      <ul>
        {mistakes.map(({ key, mistake }) => (
          <li key={key}>
            <code>{key}</code>: {t.texts.mistakes[mistake]}
          </li>
        ))}
      </ul>
    </section>
  );
}
