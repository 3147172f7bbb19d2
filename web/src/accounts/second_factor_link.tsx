/** The page of the link with which a member of staff enrols a second factor. The token is the address's fragment. */
import { useQuery } from '@tanstack/react-query';
import { Navigate, useLocation, useNavigate } from 'react-router';

import { api, bodyOf } from '../api/client';
import { queryClient, useMe } from '../api/queries';
import { renameProblem, settingsQuery } from '../api/sign_in';
import { useTexts } from '../texts/language';
import { Load, Loading, Page } from '../ui/page';
import { AddFactor, hasFactor } from './second_factor';
import { SignInForm } from './sign_in';

export default function SecondFactorLink() {
  const t = useTexts().security.factor;
  const me = useMe();
  const { hash } = useLocation();
  return (
    <Page title={t.title} width="narrow">
      <div className="stacked">
        <p className="quiet">{t.why}</p>
        {me === undefined && <Loading />}
        {me === null && (
          <>
            <p>{t.signInFirst}</p>
            <SignInForm next="/" onDone={() => undefined} />
          </>
        )}
        {me && <Enrol token={hash.slice(1)} account={me.id} />}
      </div>
    </Page>
  );
}

function Enrol({ token, account }: { token: string; account: string }) {
  const navigate = useNavigate();
  const query = useQuery({
    queryKey: ['enrolment link', token, account],
    queryFn: () =>
      bodyOf(api.POST('/v1/auth/second-factor/link', { body: { token: token || '-' } }))
        .catch(renameProblem('gone', 'enrolment_link_gone'))
        .then(() => queryClient.fetchQuery({ ...settingsQuery, staleTime: 0 }))
        .then(hasFactor),
    staleTime: Infinity,
    gcTime: 0,
  });
  // Opened again, the link would replace the factor that it has just added.
  if (query.data) return <Navigate to="/account/security" replace />;
  return <Load query={query}>{() => <AddFactor onDone={() => void navigate('/staff', { replace: true })} />}</Load>;
}
