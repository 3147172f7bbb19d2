import { Link } from 'react-router';

import { useTexts } from '../texts/language';
import { Message, Page } from './page';

export function NotFound() {
  const t = useTexts();
  return (
    <Page title={t.notFound.title} ownHeading>
      <Message icon="warning" title={t.notFound.heading} text={t.notFound.text} isHeading>
        <Link className="button primary" to="/">
          {t.actions.browse}
        </Link>
      </Message>
    </Page>
  );
}
