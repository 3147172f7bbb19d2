/** The sections of the front page. */
import { useSearchParams } from 'react-router';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { FrontPage, hasOwnHeadline } from '../../front_page';
import { languageOf, translate } from '../../storefront';
import { AddButton } from '../add_button';
import { ProblemAt, useDraft } from '../draft';
import { limits } from '../limits';
import { useElements } from '../markdown/elements';
import { OrderedList } from '../ordered_list';
import { OwnerPage, Panel } from '../owner_page';
import { PreviewArea, PreviewWindow, usePreview } from '../preview';
import type { Section, SectionKind } from '../settings';
import { SectionFields } from './section_fields';

const kinds: SectionKind[] = ['picture', 'categories', 'chosen_listings', 'newest_listings', 'text'];

const emptySection = (kind: SectionKind): Section => ({
  kind,
  title: {},
  text: {},
  picture: null,
  button: {},
  link: null,
  categories: [],
  listings: [],
  markdown: null,
});

/** The shop shows these while the front page has no sections. */
const standardKinds: SectionKind[] = ['categories', 'newest_listings'];

export default function FrontPageEditor() {
  const t = useOwnerTexts().owner;
  const { draft, change } = useDraft();
  const [, setAddress] = useSearchParams();
  // The first change starts from what the shop shows, so adding a picture does not take the listings away.
  const sections = draft.front_page.length > 0 ? draft.front_page : standardKinds.map(emptySection);
  const withSections = (edit: (all: Section[]) => void) =>
    change((next) => {
      if (next.front_page.length === 0) next.front_page = standardKinds.map(emptySection);
      edit(next.front_page);
    });
  function add(kind: SectionKind) {
    const opensPage = kind === 'picture' && !sections.some((one) => one.kind === 'picture');
    const index = opensPage ? 0 : sections.length;
    withSections((all) => all.splice(index, 0, emptySection(kind)));
    setAddress({ at: `/front_page/${index}/title` }, { replace: true, preventScrollReset: true });
  }
  return (
    <OwnerPage title={t.nav.frontPage} intro={t.frontPage.intro} aside={<Preview />}>
      <Panel title={t.frontPage.add} hint={sections.length >= limits.sections && t.limit({ count: limits.sections })}>
        <div className="buttons small">
          {kinds.map((kind) => (
            <AddButton key={kind} isFull={sections.length >= limits.sections} onPress={() => add(kind)}>
              {t.frontPage.kinds[kind]}
            </AddButton>
          ))}
        </div>
      </Panel>
      <OrderedList
        items={sections}
        onChange={(items) => change((next) => (next.front_page = items))}
        nameOf={({ kind }, index) => `${index + 1}. ${t.frontPage.kinds[kind]}`}
        canRemove={() => sections.length > 1}
      >
        {(section, index) => (
          <SectionFields
            section={section}
            pointer={`/front_page/${index}`}
            onChange={(members) => withSections((all) => Object.assign(all[index] ?? {}, members))}
          />
        )}
      </OrderedList>
      <ProblemAt pointer="/front_page" />
    </OwnerPage>
  );
}

function Preview() {
  const t = useOwnerTexts();
  const { draft } = useDraft();
  const { shown } = usePreview(draft);
  const elements = useElements(draft.front_page.map(({ text, markdown }) => (markdown ? translate(text) : '')));
  const formatted_sections = draft.front_page.map(({ text }, index) => {
    const own = elements[index];
    return own ? { [languageOf(text) ?? '']: own } : {};
  });
  // The sections come from the draft itself, so that they appear while a half-written link makes it invalid.
  return (
    <PreviewArea>
      <PreviewWindow value={{ ...shown, front_page: draft.front_page, formatted_sections }} isScaled>
        {!hasOwnHeadline(draft) && <p className="preview-heading">{translate(draft.slogan) || t.browse.heading}</p>}
        <FrontPage />
      </PreviewWindow>
    </PreviewArea>
  );
}
