/** The page of the link that a new node prints. It makes its visitor the owner, and leads through the first settings. */
import '../fields.css';
import './setup.css';

import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useLocation, useNavigate } from 'react-router';

import { AddFactor, firstSettingsQuery, hasFactor } from '../../../accounts/second_factor';
import { SignUpForm } from '../../../accounts/sign_up';
import { api, bodyOf, Problem } from '../../../api/client';
import { meQuery, queryClient, useMe } from '../../../api/queries';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { WithGuide } from '../../../ui/guide_link';
import { Failure, Loading, Message, Page } from '../../../ui/page';
import { useHasRole } from '../../../ui/staff_roles';
import { defaultsQuery } from '../requests';
import { presetsQuery } from './preset_step';
import { StepLayout } from './step_layout';
import { Steps } from './steps';

const tokenKey = 'setup.token';

/** Moves the token from the address to the session storage, where it outlasts a reload and a visit to the sign-in. */
function useToken(): string | null {
  const inAddress = useLocation().hash.slice(1);
  const navigate = useNavigate();
  useEffect(() => {
    if (!inAddress) return;
    sessionStorage.setItem(tokenKey, inAddress);
    navigate('/setup', { replace: true });
  }, [inAddress, navigate]);
  return inAddress || sessionStorage.getItem(tokenKey);
}

const outcomes = { 401: 'needsAccount', 403: 'wrongLink', 410: 'usedLink', 422: 'wrongLink' } as const;

async function claimMarket(token: string) {
  try {
    await bodyOf(api.POST('/v1/market/owner', { body: { token } }));
  } catch (error) {
    if (!(error instanceof Problem && error.status in outcomes)) throw error;
    // The response to an earlier attempt may have been lost.
    if (error.status === 410) await queryClient.refetchQueries(meQuery);
    return outcomes[error.status as keyof typeof outcomes];
  }
  await queryClient.refetchQueries(meQuery);
  return 'claimed';
}

export default function SetupPage() {
  return (
    <WithGuide>
      <Setup />
    </WithGuide>
  );
}

function Setup() {
  const t = useOwnerTexts().owner.setup;
  const token = useToken();
  const me = useMe();
  const isAdministrator = useHasRole()('administrator');
  const claim = useQuery({
    queryKey: ['market claim', token, me?.id],
    queryFn: () => claimMarket(token!),
    enabled: !!token && me !== undefined && !isAdministrator,
    staleTime: Infinity,
  });
  if (isAdministrator) return <FirstSettings />;
  if (!token && me !== undefined) return <DeadEnd title={t.noLink} text={t.linkHint} />;
  if (claim.data === 'wrongLink') return <DeadEnd title={t.wrongLink} text={t.linkHint} />;
  if (claim.data === 'usedLink') return <DeadEnd title={t.usedLink} text={t.usedHint} leadsToOwner />;
  if (claim.data !== 'needsAccount') return <Waiting query={claim} />;
  return (
    <StepLayout step="account">
      <SignUpForm next="/setup" token={token} isFirstOwner />
    </StepLayout>
  );
}

function FirstSettings() {
  const { owner, security } = useOwnerTexts();
  const t = owner.setup;
  const settings = useQuery(defaultsQuery);
  const signIn = useQuery(firstSettingsQuery('setup'));
  const [hasEnrolled, setEnrolled] = useState(false);
  const isProtected = hasEnrolled || (!!signIn.data && hasFactor(signIn.data));
  const presets = useQuery({ ...presetsQuery, enabled: isProtected && settings.data?.number === 0 });
  if (!settings.data) return <Waiting query={settings} />;
  if (settings.data.number > 0) return <DeadEnd title={t.isDone} text={t.isDoneHint} leadsToOwner />;
  if (!signIn.data) return <Waiting query={signIn} />;
  if (!isProtected) {
    return (
      <StepLayout step="account" texts={t.factor}>
        {signIn.data.needs_enrolment_link ? (
          <p>{security.factor.needsLink}</p>
        ) : (
          <AddFactor onDone={() => setEnrolled(true)} />
        )}
      </StepLayout>
    );
  }
  if (!presets.data) return <Waiting query={presets} />;
  return <Steps defaults={settings.data.document} presets={presets.data} />;
}

function Waiting({ query }: { query: { error: Error | null; refetch: () => unknown } }) {
  const t = useOwnerTexts().owner.setup;
  return (
    <Page title={t.title} width="narrow">
      {query.error ? <Failure error={query.error} onRetry={query.refetch} /> : <Loading />}
    </Page>
  );
}

function DeadEnd({ title, text, leadsToOwner }: { title: string; text: string; leadsToOwner?: boolean }) {
  const t = useOwnerTexts().owner.setup;
  return (
    <Page title={title} ownHeading>
      <Message icon={leadsToOwner ? 'check' : 'warning'} title={title} text={text} isHeading>
        {leadsToOwner && (
          <Link className="button primary" to="/owner">
            {t.toOwner}
          </Link>
        )}
      </Message>
    </Page>
  );
}
