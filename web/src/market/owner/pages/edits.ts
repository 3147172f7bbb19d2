/** Changes of own pages that keep the links to them right. Each modifies the document that it gets. */
import { isSame } from '../document';
import { limits } from '../limits';
import { identifierFrom, type OwnPage, type Settings } from '../settings';

export const addressOf = (page: OwnPage) => `/pages/${page.id}`;

export const idsOf = (pages: OwnPage[]) => pages.map(({ id }) => id);

/** A new page gets a link in the footer, since nobody could find it otherwise. */
export function addPage(document: Settings) {
  const id = identifierFrom('page', idsOf(document.pages));
  const page = { id, title: {}, text: {}, markdown: null, is_public: null };
  document.pages.push(page);
  if (document.footer_links.length < limits.footerLinks)
    document.footer_links.push({ title: {}, link: addressOf(page) });
}

function linksTo(document: Settings, page: OwnPage) {
  const leadsThere = ({ link }: { link: string | null }) => link === addressOf(page);
  return { footer: document.footer_links.filter(leadsThere), sections: document.front_page.filter(leadsThere) };
}

/** Links follow the page's address, and footer links that had the page's title follow that too. */
export function changePage(document: Settings, index: number, members: Partial<OwnPage>) {
  const before = document.pages[index]!;
  const after = { ...before, ...members };
  const { footer, sections } = linksTo(document, before);
  for (const one of [...footer, ...sections]) one.link = addressOf(after);
  for (const one of footer) if (isSame(one.title, before.title)) one.title = { ...after.title };
  document.pages[index] = after;
}

export function removePage(document: Settings, index: number) {
  const { footer, sections } = linksTo(document, document.pages[index]!);
  document.footer_links = document.footer_links.filter((one) => !footer.includes(one));
  for (const section of sections) Object.assign(section, { link: null, button: {} });
  document.pages.splice(index, 1);
}
