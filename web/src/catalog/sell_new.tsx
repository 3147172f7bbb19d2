/** A new listing. The first one also opens the seller account. */
import { useQuery } from '@tanstack/react-query';
import { Navigate, useNavigate } from 'react-router';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import { planAuction, termsIn } from '../auctions/terms_fields';
import { useTexts } from '../texts/language';
import { useDeclaration } from '../trade/seller_kind';
import { Button } from '../ui/button';
import { WholeNumberField } from '../ui/forms/whole_number_field';
import { listingPath } from './addresses';
import { latestListingQuery } from './latest_listing';
import { ListingForm } from './listing_form';
import { notify } from '../ui/notices';
import { Loading, Page } from '../ui/page';
import { problemText } from '../ui/problem';

async function publish(id: string) {
  try {
    return await bodyOf(api.POST('/v1/listings/{id}/publish', { params: { path: { id } } }));
  } catch (error) {
    if (error instanceof Problem && error.code === 'listing_fee_required') return 'fee due';
    throw error;
  }
}

export default function SellNew() {
  const t = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  const latest = useQuery(latestListingQuery);
  if (useDeclaration(me?.id) === null) return <Navigate to="/sell/kind?then=new" replace />;
  if (latest.isLoading && !latest.isFetched)
    return (
      <Page title={t.sell.new} width="narrow">
        <Loading count={4} />
      </Page>
    );
  return (
    <Page title={t.sell.new} width="narrow">
      <ListingForm
        lastPlace={latest.data?.location}
        submit={t.sell.publish}
        onSubmit={async (details, { quantity = '1', as, sale, ...values }) => {
          const terms = sale === 'auction' && termsIn(values, details.price);
          if (!me?.capabilities.includes('seller')) {
            await bodyOf(api.POST('/v1/me/seller', { body: {} }));
            void queryClient.invalidateQueries({ queryKey: ['me'] });
          }
          const body = { ...details, quantity: Number(quantity) };
          const created = await bodyOf(api.POST('/v1/listings', { params: { header: keyed }, body }));
          const { id } = created;
          try {
            if (terms) await planAuction(id, terms);
          } catch (error) {
            // The listing exists, and must not go on sale for its starting price.
            notify(`${t.auctions.notPlanned} ${problemText(t, error as Error)}`);
            return void navigate(`/sell/${id}`);
          }
          const sent = as !== 'draft' && (await publish(id));
          queryClient.setQueryData(latestListingQuery.queryKey, created);
          void queryClient.invalidateQueries({ queryKey: ['my listings'] });
          void queryClient.invalidateQueries({ queryKey: ['listings'] });
          if (sent === 'fee due') return void navigate(`/sell/extras?listing=${id}`);
          if (sent && sent.status === 'published') {
            queryClient.setQueryData(['listing', id], sent);
            notify(t.sell.published);
            return void navigate(listingPath(sent));
          }
          const note = sent && sent.status === 'pending_review' ? t.sell.held : t.sell.saved;
          notify(note, { to: `/listings/${id}`, text: t.sell.view });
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
