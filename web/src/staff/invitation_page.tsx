/** The page of the link with which a person joins the staff. The token is the address's fragment. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation, useNavigate } from 'react-router';

import { SignInForm } from '../accounts/sign_in';
import { SignUpForm } from '../accounts/sign_up';
import { api, bodyOf, Problem } from '../api/client';
import { reload, useMe } from '../api/queries';
import { useToolTexts } from '../texts/tool_texts';
import { ActionButton } from '../ui/action_button';
import { Button } from '../ui/button';
import { Load, Loading, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';

export default function InvitationPage() {
  const { invitations: t, staff } = useToolTexts();
  const token = useLocation().hash.slice(1);
  const query = useQuery({
    queryKey: ['staff invitation', token],
    queryFn: () => bodyOf(api.POST('/v1/staff-invitations/check', { body: { token } })),
    enabled: !!token,
    staleTime: Infinity,
    gcTime: 0,
  });
  const hasEnded = !token || (query.error instanceof Problem && [410, 422].includes(query.error.status));
  return (
    <Page title={t.title} width="narrow">
      {hasEnded ? (
        <ProblemNote>{t.ended}</ProblemNote>
      ) : (
        <Load query={query}>
          {({ email, role }) => (
            <div className="stacked">
              <p>{t.offer({ email, role: staff.roleNames[role] })}</p>
              <NextStep token={token} email={email} />
            </div>
          )}
        </Load>
      )}
    </Page>
  );
}

function NextStep({ token, email }: { token: string; email: string }) {
  const t = useToolTexts();
  const me = useMe();
  const navigate = useNavigate();
  const { pathname, hash } = useLocation();
  const [isNew, setNew] = useState(true);
  async function accept() {
    await bodyOf(api.POST('/v1/staff-invitations/accept', { body: { token } }));
    await reload('me');
    navigate('/staff', { replace: true });
  }
  if (me === undefined) return <Loading count={1} />;
  if (me === null) {
    const Entry = isNew ? SignUpForm : SignInForm;
    return (
      <>
        <Entry next={pathname + hash} knownEmail={email} onDone={() => undefined} />
        <Button kind="plain" onPress={() => setNew(!isNew)}>
          {isNew ? t.invitations.hasAccount : t.signUp.title}
        </Button>
      </>
    );
  }
  if (me.email !== email) return <ProblemNote>{t.invitations.otherAccount({ email: me.email })}</ProblemNote>;
  if (me.roles.length > 0) return <ProblemNote>{t.invitations.isStaff}</ProblemNote>;
  return (
    <ActionButton kind="primary" action={accept}>
      {t.invitations.accept}
    </ActionButton>
  );
}
