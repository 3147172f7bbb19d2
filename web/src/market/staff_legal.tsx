/** An administrator's editor for the legal pages. */
import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';

import { api, bodyOf, keyed, type Problem } from '../api/client';
import { queryClient } from '../api/queries';
import type { LegalPage } from '../api/types';
import { dayOf, formatDate, startOfDay } from '../texts/format';
import { useTexts } from '../texts/language';
import { useOwnerTexts } from '../texts/owner_texts';
import { ActionButton } from '../ui/action_button';
import { useDraft } from '../ui/drafts';
import { Checkbox } from '../ui/forms/checkbox';
import { Field, Form } from '../ui/forms/form';
import { legalPages, legalQuery, legalTextQuery } from '../ui/legal';
import { LegalText } from '../ui/legal_text';
import { notify } from '../ui/notices';
import { Load } from '../ui/page';
import { StaffPage } from '../ui/staff';
import { type LegalTexts, legalTextsOf, textsByLanguage } from './legal_languages';
import { firstGap, loadOutline } from './legal_outlines/outlines';
import { NoticeWarning } from './notice_period';
import { useElements } from './owner/markdown/elements';
import { MarkdownTools } from './owner/markdown/tools';
import { useStorefront } from './storefront';

export default function StaffLegal() {
  const t = useTexts().legal;
  const [address] = useSearchParams();
  const page = legalPages.find((one) => one === address.get('page')) ?? 'terms';
  const query = useQuery({
    queryKey: ['legal', page, 'editor'],
    queryFn: () =>
      legalTextQuery(page)
        .queryFn()
        .catch((error: Problem) => (error.status === 404 ? null : Promise.reject(error))),
  });
  return (
    <StaffPage title={t.title}>
      <ul className="chips">
        {legalPages.map((one) => (
          <li key={one}>
            <Link className="chip" to={`?page=${one}`} aria-current={one === page ? 'true' : undefined}>
              {t.pages[one]}
            </Link>
          </li>
        ))}
      </ul>
      <Load query={query}>
        {(saved) => (
          <Editor
            key={`${page} ${saved?.revision}`}
            page={page}
            saved={saved?.text}
            wasPlain={!!saved && !saved.formatted?.en}
          />
        )}
      </Load>
    </StaffPage>
  );
}

function Editor({ page, saved, wasPlain }: { page: LegalPage['page']; saved?: LegalTexts; wasPlain: boolean }) {
  const t = useTexts().legal;
  const { languages } = useStorefront();
  const [texts, setTexts] = useDraft(`legal ${page}`, saved ? textsByLanguage(saved) : {});
  const { owner, announcing } = useOwnerTexts();
  const words = owner.markdown;
  const [day, setDay] = useDraft(`legal ${page}/day`, '');
  const next = useQuery(legalQuery).data?.announced?.find((one) => one.page === page);
  const [markdown, setMarkdown] = useDraft(`legal ${page}/markdown`, !wasPlain);
  const elements = useElements(languages.map(({ code }) => (markdown && texts[code]) || ''));
  const write = (code: string, text: string) => setTexts({ ...texts, [code]: text });
  function findGap(text: string) {
    const gap = markdown && firstGap(text);
    return gap ? words.gapLeft({ gap }) : null;
  }
  async function editAnnounced() {
    const { text, formatted, starts_at } = await legalTextQuery(page, next?.revision).queryFn();
    setTexts(textsByLanguage(text));
    setMarkdown(!!formatted?.en);
    setDay(starts_at ? dayOf(starts_at) : '');
  }
  async function publish(values: Record<string, string>) {
    const text = legalTextsOf(languages.map(({ code }) => [code, texts[code] ?? '']));
    const requires_consent = !!values.requires_consent;
    const body = { page, text, markdown: markdown || undefined, requires_consent, starts_at: startOfDay(day) };
    const { revision } = await bodyOf(api.POST('/v1/admin/legal', { params: { header: keyed }, body }));
    notify(t.published({ number: revision }));
    await queryClient.invalidateQueries({ queryKey: ['legal'] });
  }
  return (
    <Form draft={`legal ${page}`} submit={t.publish} onSubmit={publish}>
      {next?.starts_at && (
        <div>
          <p className="form-note">{announcing.replacesPage({ number: next.revision, day: formatDate(next.starts_at) })}</p>
          <ActionButton kind="plain" action={editAnnounced}>
            {announcing.editNext}
          </ActionButton>
        </div>
      )}
      {languages.map(({ code, name }, index) => (
        <MarkdownTools
          key={code}
          isMarkdown={markdown}
          onChange={(text) => write(code, text)}
          actions={
            !texts[code] && (
              <ActionButton kind="plain" action={async () => write(code, await loadOutline(page, code))}>
                {words.outline}
              </ActionButton>
            )
          }
        >
          <Field
            name={index === 0 ? 'text' : undefined}
            label={name}
            hint={index === 0 ? (markdown ? words.syntax : t.syntax) : t.fallback({ language: languages[0]!.name })}
            rows={10}
            value={texts[code] ?? ''}
            onChange={(text) => write(code, text)}
            validate={findGap}
            isRequired={index === 0}
          />
          {findGap(texts[code] ?? '') && <p className="quiet">{words.outlineHint}</p>}
        </MarkdownTools>
      ))}
      {wasPlain && (
        <Checkbox checked={markdown} onChange={({ target }) => setMarkdown(target.checked)}>
          {words.turnOn}
        </Checkbox>
      )}
      <details>
        <summary>{t.preview}</summary>
        {languages.map(({ code }, index) => (
          <LegalText key={code} text={texts[code] ?? ''} language={code} elements={elements[index]} />
        ))}
      </details>
      {page !== 'imprint' && (
        <Checkbox
          name="requires_consent"
          defaultChecked={!saved || (!!next && next.required_revision === next.revision)}
        >
          {t.requiresConsent}
        </Checkbox>
      )}
      {saved && (
        <Field
          type="date"
          name="starts_at"
          label={announcing.day}
          hint={announcing.pageHint}
          value={day}
          onChange={setDay}
        />
      )}
      {saved && page === 'terms' && <NoticeWarning startsAt={startOfDay(day)} />}
    </Form>
  );
}
