/** A seller's payout account, and the way to the provider's form. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useNavigate, useSearchParams } from 'react-router';

import { api, bodyOf, Problem } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import { allCountries, countryChoices } from '../market/countries';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { EmailPrompt } from '../ui/email_prompt';
import { Form } from '../ui/forms/form';
import { Select } from '../ui/forms/select';
import { Load, Loading } from '../ui/page';
import { ProblemNote } from '../ui/problem';

export const payoutTermsQuery = {
  queryKey: ['payout terms'],
  queryFn: () => bodyOf(api.GET('/v1/me/seller/payout-terms')),
};

export function PayoutAccount() {
  const [address] = useSearchParams();
  const step = address.get('onboarding');
  return step === 'sandbox' ? <SandboxOnboarding /> : <ProviderAccount step={step} />;
}

/** `step` says why the provider has sent the seller back: `returned`, or the link has `expired`. */
function ProviderAccount({ step }: { step: string | null }) {
  const t = useToolTexts().payouts;
  const navigate = useNavigate();
  const isVerified = useMe()?.verification.email_verified;
  const terms = useQuery(payoutTermsQuery);
  const query = useQuery({
    queryKey: ['money', 'account'],
    queryFn: () => bodyOf(api.GET('/v1/me/seller/payout-account')),
    staleTime: 0,
  });
  const onboard = useAction(async (country?: string) => {
    await bodyOf(api.POST('/v1/me/seller', { body: {} }));
    const { url } = (await bodyOf(api.POST('/v1/me/seller/payout-account', { body: { country } }))).onboarding!;
    if (url.startsWith('/')) void navigate(url);
    else location.assign(url);
  });

  const hasAccount = query.data?.needs_country === false;
  const isHandled = useRef(false);
  const { run } = onboard;
  useEffect(() => {
    if (!step || !hasAccount || isHandled.current) return;
    isHandled.current = true;
    // Otherwise the browser's back button would lead to the provider again.
    void navigate('/sell/payouts', { replace: true });
    if (step === 'expired') run(undefined);
    else void api.POST('/v1/me/seller/payout-account/refresh');
  }, [step, hasAccount, navigate, run]);

  const mustVerify = terms.data?.needs_verified_email && !isVerified;
  const isRefused = onboard.error instanceof Problem && !!onboard.error.meta.failure_code;
  return (
    <Load query={query} ghost={<Loading count={1} />}>
      {({ status, requirements, allowed_actions, needs_country }) => (
        <section className="payout-account">
          <h2>{t.account}</h2>
          <p role="status">
            {allowed_actions.includes('discard')
              ? t.confirmFirst
              : requirements.includes('other_bank_account')
                ? t.otherBank
                : t.accountStatuses[status]}
          </p>
          {allowed_actions.includes('onboard') &&
            !mustVerify &&
            (needs_country ? (
              <Load query={terms} ghost={<Loading count={1} />}>
                {({ countries }) => (
                  <CountryForm
                    countries={countries.length ? countries : allCountries}
                    onSubmit={(country) => new Promise((onSettled) => run(country, { onSettled }))}
                  />
                )}
              </Load>
            ) : (
              <Button
                kind={status === 'active' ? 'secondary' : 'primary'}
                isPending={onboard.isPending}
                onPress={() => run(undefined)}
              >
                {allowed_actions.includes('discard') ? t.showDetails : status === 'active' ? t.changeAccount : t.setUp}
              </Button>
            ))}
          {allowed_actions.includes('discard') && <EarlierDetails />}
          <ProblemNote error={onboard.error}>{isRefused ? t.refused : undefined}</ProblemNote>
          <EmailPrompt reason={mustVerify ? t.verifyFirst : undefined} />
        </section>
      )}
    </Load>
  );
}

/** Asks whether the bank details from before a password reset are the seller's own. */
function EarlierDetails() {
  const t = useToolTexts().payouts;
  const decide = useAction(async (step: 'confirm' | 'discard') => {
    await bodyOf(api.POST(`/v1/me/seller/payout-account/${step}`));
    await queryClient.invalidateQueries({ queryKey: ['money'] });
  });
  return (
    <>
      <div className="buttons">
        {(['confirm', 'discard'] as const).map((step) => (
          <Button
            key={step}
            kind="secondary"
            isPending={decide.isPending && decide.input === step}
            onPress={() => {
              if (step === 'confirm' || confirm(t.discardQuestion)) decide.run(step);
            }}
          >
            {t.earlierDetails[step]}
          </Button>
        ))}
      </div>
      <ProblemNote error={decide.error} />
    </>
  );
}

/** The country is permanent, so it is chosen for the seller only if there is no other. */
function CountryForm({
  countries,
  onSubmit,
}: {
  countries: string[];
  onSubmit: (country: string) => Promise<unknown>;
}) {
  const { payouts: t, sell } = useToolTexts();
  return (
    <Form submit={t.setUp} onSubmit={({ country }) => onSubmit(country!)}>
      <Select
        name="country"
        label={t.country}
        placeholder={sell.choose}
        choices={countryChoices(countries)}
        defaultValue={countries.length === 1 ? countries[0] : undefined}
        isRequired
      />
      <p className="quiet">{t.countryHint}</p>
    </Form>
  );
}

const testBanks = ['pays', 'delays', 'lacks_funds', 'abroad', 'fails', 'returns'] as const;

/** Takes the place of the provider's onboarding form in the sandbox. */
function SandboxOnboarding() {
  const t = useToolTexts().payouts;
  const navigate = useNavigate();
  const choose = useAction(async (behaviour: (typeof testBanks)[number]) => {
    await bodyOf(api.PUT('/v1/sandbox/bank', { body: { behaviour } }));
    void navigate('/sell/payouts', { replace: true });
    await queryClient.invalidateQueries({ queryKey: ['money'] });
  });
  return (
    <section className="payout-account">
      <h2>{t.testBank}</h2>
      <p>{t.testBankHint}</p>
      <div className="buttons">
        {testBanks.map((one) => (
          <Button
            key={one}
            kind={one === 'pays' ? 'primary' : 'secondary'}
            autoFocus={one === 'pays'}
            isPending={choose.isPending && choose.input === one}
            onPress={() => choose.run(one)}
          >
            {t.testBanks[one]}
          </Button>
        ))}
      </div>
      <ProblemNote error={choose.error} />
    </section>
  );
}
