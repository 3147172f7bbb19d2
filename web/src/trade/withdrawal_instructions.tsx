/** A business's instructions on withdrawal before the order. gateway/messages/legal_sections.cpp mails the same texts. */
import '../ui/legal.css';

import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { personQuery } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { countryName } from '../texts/format';
import { useMailTexts } from '../texts/mail_texts';
import { Load, Page } from '../ui/page';

export default function WithdrawalInstructions() {
  const t = useMailTexts();
  const words = t.mail.contract;
  const { on, withdrawal_days: days } = useStorefront().duties.seller_kinds;
  const query = useQuery(personQuery(useParams().id ?? ''));
  return (
    <Page title={t.contract.instructions} width="narrow">
      <Load query={query}>
        {({ seller_declaration: declared }) => {
          if (!on || !declared?.business) return <p>{t.contract.noInstructions}</p>;
          const { name, line1, line2, postal_code, city, region, country, email, phone } = declared.business;
          const parts = [
            name,
            line1,
            line2,
            `${postal_code} ${city}`.trim(),
            region,
            countryName(country),
            email,
            phone,
          ];
          const business = parts.filter(Boolean).join(', ');
          return (
            <div className="legal-text">
              <h2>{words.right_title}</h2>
              <p>{words.right({ business, days, url: `${location.origin}/orders` })}</p>
              <h2>{words.effects_title}</h2>
              <p>{words.effects}</p>
              <h2>{words.form_title}</h2>
              <p>{words.form({ business })}</p>
            </div>
          );
        }}
      </Load>
    </Page>
  );
}
