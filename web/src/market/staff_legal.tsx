/** An administrator's editor for the legal pages. */
import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router-dom';

import { api, bodyOf, keyed, type Problem } from '../api/client';
import { queryClient } from '../api/queries';
import type { LegalPage } from '../api/types';
import { useTexts } from '../texts/language';
import { useDraft } from '../ui/drafts';
import { Checkbox } from '../ui/forms/checkbox';
import { Field, Form } from '../ui/forms/form';
import { legalPages, legalTextQuery } from '../ui/legal';
import { LegalText } from '../ui/legal_text';
import { notify } from '../ui/notices';
import { Load } from '../ui/page';
import { StaffPage } from '../ui/staff';
import { type LegalTexts, legalTextsOf, textsByLanguage } from './legal_languages';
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
        {(saved) => <Editor key={`${page} ${saved?.revision}`} page={page} saved={saved?.text} />}
      </Load>
    </StaffPage>
  );
}

function Editor({ page, saved }: { page: LegalPage['page']; saved?: LegalTexts }) {
  const t = useTexts().legal;
  const { languages } = useStorefront();
  const [texts, setTexts] = useDraft(`legal ${page}`, saved ? textsByLanguage(saved) : {});
  async function publish(values: Record<string, string>) {
    const text = legalTextsOf(languages.map(({ code }) => [code, texts[code] ?? '']));
    const body = { page, text, requires_consent: !!values.requires_consent };
    const { revision } = await bodyOf(api.POST('/v1/admin/legal', { params: { header: keyed }, body }));
    notify(t.published({ number: revision }));
    await queryClient.invalidateQueries({ queryKey: ['legal'] });
  }
  return (
    <Form draft={`legal ${page}`} submit={t.publish} onSubmit={publish}>
      {languages.map(({ code, name }, index) => (
        <Field
          key={code}
          name={index === 0 ? 'text' : undefined}
          label={name}
          hint={index === 0 ? t.syntax : t.fallback({ language: languages[0]!.name })}
          rows={10}
          value={texts[code] ?? ''}
          onChange={(text) => setTexts({ ...texts, [code]: text })}
          isRequired={index === 0}
        />
      ))}
      <details>
        <summary>{t.preview}</summary>
        {languages.map(({ code }) => (
          <LegalText key={code} text={texts[code] ?? ''} language={code} />
        ))}
      </details>
      {page !== 'imprint' && (
        <Checkbox name="requires_consent" defaultChecked={!saved}>
          {t.requiresConsent}
        </Checkbox>
      )}
    </Form>
  );
}
