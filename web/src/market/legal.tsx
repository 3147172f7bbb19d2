/** A revision of the terms, the privacy notice or the imprint. */
import { useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearchParams } from 'react-router';

import { KeptByLaw } from '../accounting/tax_retention';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { legalQuery, legalTextQuery, useConsents } from '../ui/legal';
import { LegalText } from '../ui/legal_text';
import { Load, Page } from '../ui/page';
import { textsByLanguage } from './legal_languages';
import { languageOf, translate, useStorefront } from './storefront';

export default function Legal() {
  const { legal: t, yourData } = useTexts();
  const { seller_report, invoices, vat_records } = useStorefront().duties;
  const name = useParams().name!;
  const [address] = useSearchParams();
  const query = useQuery(legalTextQuery(name, Number(address.get('revision')) || undefined));
  const known = useQuery(legalQuery).data;
  const next = known?.announced?.find(({ page }) => page === name);
  const latest = known?.data.find(({ page }) => page === name)?.revision ?? 0;
  const consent = useConsents()
    ?.filter(({ page }) => page === name)
    .at(-1);
  return (
    <Page title={query.data ? t.pages[query.data.page] : t.title} width="narrow">
      <Load query={query}>
        {({ revision, published_at, starts_at, text, formatted }) => {
          const texts = textsByLanguage(text);
          const language = languageOf(texts) ?? 'en';
          return (
            <>
              <p className="quiet">
                {t.revision({ number: revision, day: formatDate(published_at) })}{' '}
                {starts_at && `${t.announcedFor({ day: formatDate(starts_at) })} `}
                {next?.starts_at && next.revision !== revision && (
                  <Link to={`?revision=${next.revision}`}>{t.next({ day: formatDate(next.starts_at) })}</Link>
                )}{' '}
                {consent && t.accepted({ number: consent.revision, day: formatDate(consent.accepted_at) })}{' '}
                {revision < latest && <Link to={`/legal/${name}`}>{t.latest}</Link>}
              </p>
              <LegalText text={translate(texts)} language={language} elements={formatted?.[language]} />
              {revision > 1 && <Link to={`?revision=${revision - 1}`}>{t.previous}</Link>}
              {name === 'privacy' && (seller_report.on || invoices.on || vat_records?.on) && (
                <section className="legal-text">
                  <h2>{yourData.keptTitle}</h2>
                  <KeptByLaw />
                </section>
              )}
            </>
          );
        }}
      </Load>
    </Page>
  );
}
