/** The sections that the owner has put on the front page. The owner's preview shows them, too. */
import './front_page.css';

import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link, useLocation } from 'react-router';

import { Problem } from '../api/client';
import { listingQuery, queryClient } from '../api/queries';
import { allListings } from '../catalog/addresses';
import { CategoryStrip } from '../catalog/browse_categories';
import { distinctHits, useHits } from '../catalog/browse_hits';
import { findOfferedCategory, mainCategories } from '../catalog/category';
import { EmptyMarket } from '../catalog/empty_market';
import { useTexts } from '../texts/language';
import { ListingCard } from '../ui/listing';
import { More } from '../ui/more';
import { Load, Loading } from '../ui/page';
import { LegalText } from '../ui/legal_text';
import { OwnerLink } from './owner_link';
import { languageOf, type PageSection, pictureUrl, type Storefront, translate, useStorefront } from './storefront';

const newestCount = 10;

const blank = {
  title: {},
  text: {},
  picture: null,
  button: {},
  link: null,
  categories: [],
  listings: [],
  markdown: null,
};
const defaultSections: PageSection[] = [
  { ...blank, kind: 'categories' },
  { ...blank, kind: 'newest_listings' },
];

interface SectionProps {
  section: PageSection;
}

const components = {
  picture: PictureWithText,
  categories: Categories,
  chosen_listings: ChosenListings,
  newest_listings: NewestListings,
  text: Section,
};

/** Without a slogan, the title of the first section takes the place of the default heading. */
export const hasOwnHeadline = ({ slogan, front_page }: Pick<Storefront, 'slogan' | 'front_page'>) =>
  !translate(slogan) && !!translate(front_page[0]?.title ?? {});

export function FrontPage() {
  const { front_page } = useStorefront();
  useTexts(); // the owner's texts follow the language of the page
  return (
    <div className="front-page">
      {(front_page.length > 0 ? front_page : defaultSections).map((section, index) => {
        const Component = components[section.kind];
        return <Component key={index} section={section} />;
      })}
    </div>
  );
}

/** The title, text and button that each kind of section can have, around its content. */
function Section({ section, title, children }: SectionProps & { title?: string; children?: ReactNode }) {
  const heading = translate(section.title) || title;
  const isObvious = section.kind === 'categories' && !translate(section.title);
  const language = languageOf(section.text);
  const button = translate(section.button);
  const { front_page, formatted_sections } = useStorefront();
  const formatted = formatted_sections?.[front_page.indexOf(section)];
  return (
    <section className="front-section">
      {heading && <h2 className={isObvious ? 'hidden' : undefined}>{heading}</h2>}
      {language && <LegalText text={translate(section.text)} language={language} elements={formatted?.[language]} />}
      {children}
      {button && section.link && (
        <OwnerLink className="button primary" to={section.link}>
          {button}
        </OwnerLink>
      )}
    </section>
  );
}

function PictureWithText({ section }: SectionProps) {
  return (
    <div className="front-picture">
      {section.picture && <img src={pictureUrl(section.picture)} alt="" />}
      {[section.title, section.text, section.button].some(languageOf) && <Section section={section} />}
    </div>
  );
}

function Categories({ section }: SectionProps) {
  const t = useTexts();
  const { categories } = useStorefront();
  const shown =
    section.categories.length > 0
      ? section.categories.flatMap((id) => findOfferedCategory(id, categories) ?? [])
      : mainCategories(categories);
  if (shown.length === 0) return null;
  return (
    <Section section={section} title={t.browse.categories}>
      <CategoryStrip categories={shown} />
    </Section>
  );
}

/** Returns the listing if it is for sale, as a list of one. */
async function loadIfForSale(id: string) {
  try {
    const listing = await queryClient.fetchQuery(listingQuery(id));
    return listing.status === 'published' ? [listing] : [];
  } catch (error) {
    if (error instanceof Problem && error.status >= 400 && error.status < 500) return [];
    throw error;
  }
}

export const chosenListingsQuery = (ids: string[]) => ({
  queryKey: ['listings', 'chosen', ids],
  queryFn: async () => (await Promise.all(ids.map(loadIfForSale))).flat(),
});

function ChosenListings({ section }: SectionProps) {
  const t = useTexts();
  const ids = [...new Set(section.listings)];
  const query = useQuery(chosenListingsQuery(ids));
  if (query.data?.length === 0) return null;
  return (
    <Section section={section} title={t.frontPage.chosen}>
      <Load query={query} ghost={<Loading shape="card" count={ids.length} />}>
        {(listings) => (
          <ul className="cards">
            {listings.map((listing) => (
              <ListingCard key={listing.id} listing={listing} />
            ))}
          </ul>
        )}
      </Load>
    </Section>
  );
}

/** Continues after the earlier sections of its kind. At the end of the page it goes on while the reader scrolls. */
function NewestListings({ section }: SectionProps) {
  const t = useTexts();
  const query = useHits({});
  const { front_page } = useStorefront();
  const isPreview = useLocation().pathname.startsWith('/owner');
  const isEndless = section === front_page.at(-1) && !isPreview;
  const earlier = front_page.slice(0, front_page.indexOf(section)).filter(({ kind }) => kind === section.kind);
  const start = earlier.length * newestCount;
  const hits = distinctHits(query.data?.pages)?.slice(start, isEndless ? undefined : start + newestCount);
  if (hits?.length === 0) return start > 0 ? null : <EmptyMarket />;
  return (
    <Section section={section} title={t.frontPage.newest}>
      <Load query={{ ...query, data: hits }} ghost={<Loading shape="card" count={newestCount} />}>
        {(listings) => (
          <ul className="cards">
            {listings.map((listing) => (
              <ListingCard key={listing.id} listing={listing} />
            ))}
          </ul>
        )}
      </Load>
      <Link className="button secondary" to={allListings()}>
        {t.browse.showAll}
      </Link>
      {isEndless && <More query={query} />}
    </Section>
  );
}
