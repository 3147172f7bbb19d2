/** A page that the owner has written, such as "About us". */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { ownPageQuery } from '../api/queries';
import { useTexts } from '../texts/language';
import { Load, Page } from '../ui/page';
import { LegalText } from '../ui/legal_text';
import { languageOf, translate, useStorefront } from './storefront';

export default function OwnPage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const { revision, pages } = useStorefront();
  const query = useQuery(ownPageQuery(revision, id));
  const title = (query.data ?? pages.find((one) => one.id === id))?.title;
  return (
    <Page key={id} title={title ? translate(title) : t.ownPage.title} width="narrow">
      <Load query={query}>
        {({ text, formatted }) => {
          const language = languageOf(text) ?? '';
          return <LegalText text={translate(text)} language={language} elements={formatted?.[language]} />;
        }}
      </Load>
    </Page>
  );
}
