import './footer.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { useTexts } from '../texts/language';
import { legalQuery } from '../ui/legal';
import { OwnerLink } from './owner_link';
import { translate, useStorefront } from './storefront';

/** The market's name and slogan, with the owner's pages and links and the legal pages. */
export function Footer() {
  const t = useTexts();
  const { name, slogan, pages, footer_links, duties } = useStorefront();
  const legalPages = useQuery(legalQuery).data?.data ?? [];
  const unlinkedPages = pages.filter(({ id }) => footer_links.every(({ link }) => link !== `/pages/${id}`));
  return (
    <footer className="footer">
      <p>
        <strong>{name}</strong> {translate(slogan)}
      </p>
      <div>
        {unlinkedPages.map(({ id, title }) => (
          <Link key={id} to={`/pages/${id}`}>
            {translate(title)}
          </Link>
        ))}
        {footer_links.map(({ title, link }, index) => (
          <OwnerLink key={index} to={link}>
            {translate(title)}
          </OwnerLink>
        ))}
        {legalPages.map(({ page }) => (
          <Link key={page} to={`/legal/${page}`}>
            {t.legal.pages[page]}
          </Link>
        ))}
        <Link to="/ranking">{t.browse.howRanked}</Link>
        {duties.notices.on && (
          <Link to="/report" rel="nofollow">
            {t.legal.reportContent}
          </Link>
        )}
      </div>
    </footer>
  );
}
