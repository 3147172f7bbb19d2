/** The market's own pages, such as "About us", and the links of the footer. */
import './pages.css';

import { Link, useSearchParams } from 'react-router';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { LegalText } from '../../../ui/legal_text';
import { translate } from '../../storefront';
import { AddButton } from '../add_button';
import { stepsOf } from '../document';
import { ProblemAt, useDraft, useWantedPointer } from '../draft';
import { limits } from '../limits';
import { useElements } from '../markdown/elements';
import { OwnerPage, Panel } from '../owner_page';
import { PreviewArea, PreviewWindow, usePreview } from '../preview';
import type { OwnPage, Translated } from '../settings';
import { addPage } from './edits';
import { FooterLinks } from './footer_links';
import { PageFields } from './page_fields';

export default function Pages() {
  const t = useOwnerTexts().owner;
  const { draft, change } = useDraft();
  const [address, setAddress] = useSearchParams();
  const [member, refused] = stepsOf(useWantedPointer() ?? '');
  const wanted = Number(member === 'pages' ? refused : address.get('page')) || 0;
  const index = Math.min(wanted, draft.pages.length - 1);
  const isFull = draft.pages.length >= limits.pages;
  function add() {
    change(addPage);
    setAddress({ page: String(draft.pages.length) }, { replace: true, preventScrollReset: true });
  }
  return (
    <OwnerPage title={t.nav.pages} intro={t.pages.intro} aside={<Preview page={draft.pages[index]} />}>
      <Panel
        title={t.parts.pages}
        hint={isFull ? t.limit({ count: limits.pages }) : index < 0 && t.pages.none}
        actions={
          <AddButton isFull={isFull} onPress={add}>
            {t.pages.add}
          </AddButton>
        }
      >
        {draft.pages.length > 1 && (
          <ul className="page-choices">
            {draft.pages.map(({ title }, at) => (
              <li key={at}>
                <Link
                  className="chip"
                  to={`?page=${at}`}
                  aria-current={at === index || undefined}
                  replace
                  preventScrollReset
                >
                  {translate(title) || t.pages.untitled}
                </Link>
              </li>
            ))}
          </ul>
        )}
        {index >= 0 && <PageFields key={index} index={index} />}
        <ProblemAt pointer="/pages" />
      </Panel>
      <FooterLinks />
    </OwnerPage>
  );
}

function Preview({ page }: { page?: OwnPage }) {
  const t = useOwnerTexts().owner.pages;
  const { draft, language } = useDraft();
  const { shown } = usePreview(draft);
  const read = (texts: Translated) => texts[language] ?? translate(texts);
  const [elements] = useElements([page?.markdown ? read(page.text) : '']);
  return (
    <PreviewArea>
      <PreviewWindow value={shown} isScaled>
        <div className="page-sample">
          {page && (
            <>
              <strong>{read(page.title) || t.untitled}</strong>
              <LegalText text={read(page.text)} language={language} elements={elements} />
            </>
          )}
        </div>
        <ul className="footer-sample">
          {draft.footer_links.map(({ title }, index) => (
            <li key={index}>{read(title)}</li>
          ))}
        </ul>
      </PreviewWindow>
    </PreviewArea>
  );
}
