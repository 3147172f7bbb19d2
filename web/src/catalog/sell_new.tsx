/** A new listing. The first one also opens the seller account. */
import { Navigate, useNavigate } from 'react-router-dom';

import { api, bodyOf, keyed } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { useDeclaration } from '../trade/seller_kind';
import { Button } from '../ui/button';
import { WholeNumberField } from '../ui/forms/whole_number_field';
import { ListingForm } from './listing_form';
import { notify } from '../ui/notices';
import { Page } from '../ui/page';

export default function SellNew() {
  const t = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  if (useDeclaration(me?.id) === null) return <Navigate to="/sell/kind?then=new" replace />;
  return (
    <Page title={t.sell.new} width="narrow">
      <ListingForm
        submit={t.sell.publish}
        onSubmit={async (details, { quantity = '1', as }) => {
          if (!me?.capabilities.includes('seller')) {
            await bodyOf(api.POST('/v1/me/seller', { body: {} }));
            void queryClient.invalidateQueries({ queryKey: ['me'] });
          }
          const body = { ...details, quantity: Number(quantity) };
          const { id } = await bodyOf(api.POST('/v1/listings', { params: { header: keyed }, body }));
          const sent =
            as !== 'draft' && (await bodyOf(api.POST('/v1/listings/{id}/publish', { params: { path: { id } } })));
          void queryClient.invalidateQueries({ queryKey: ['my listings'] });
          void queryClient.invalidateQueries({ queryKey: ['listings'] });
          const notForSale = sent && sent.status === 'pending_review' ? t.sell.held : t.sell.saved;
          notify(!sent || sent.case_id ? notForSale : t.sell.published, { to: `/listings/${id}`, text: t.sell.view });
          navigate(`/sell/${id}`);
        }}
        actions={
          <Button type="submit" name="as" value="draft">
            {t.sell.saveDraft}
          </Button>
        }
      >
        <WholeNumberField name="quantity" label={t.listing.quantity} defaultValue="1" isRequired />
      </ListingForm>
    </Page>
  );
}
