/** A person's place in a closed market, and their next step. The fragment of its address can be an invitation. */
import './membership.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'react-router';

import { SignUpForm } from '../accounts/sign_up';
import { Welcome } from '../accounts/welcome';
import { api, bodyOf, Problem } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { components } from '../api/schema';
import { renameProblem } from '../api/sign_in';
import { useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { ActionButton } from '../ui/action_button';
import { EmailPrompt } from '../ui/email_prompt';
import { Field, Form } from '../ui/forms/form';
import { Icon } from '../ui/icons';
import { NotFound } from '../ui/not_found';
import { Load, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { JoinRule } from './join_rule';
import { useMembership } from './queries';

export type Membership = components['schemas']['membership_view'];

const rights = ['may_buy', 'may_list'] as const;

export default function MembershipPage() {
  const t = useTexts().membership;
  const me = useMe();
  const query = useMembership();
  const { membership } = useStorefront();
  const { pathname, hash } = useLocation();
  const invitation = pathname === '/membership' && hash !== '#main' ? hash.slice(1) : '';
  if (!membership) return <NotFound />;
  if (me === null) return invitation ? <InvitedVisitor invitation={invitation} /> : <Visitor />;
  return (
    <Page title={t.title} width="narrow">
      <Load query={query}>{(own) => <OwnMembership own={own} invitation={invitation} />}</Load>
    </Page>
  );
}

function Visitor() {
  const t = useTexts();
  const { pathname, search } = useLocation();
  const next = encodeURIComponent(pathname + search);
  const { membership } = useStorefront();
  const needsInvitation = membership?.join === 'invited' && membership.mail_domains.length === 0;
  return (
    <Page title={t.membership.closed} width="narrow" above={<Welcome />}>
      <div className="membership">
        <JoinRule />
        <div className="buttons">
          <Link className="button primary" to={`/sign-in?next=${next}`}>
            {t.signIn.title}
          </Link>
          {!needsInvitation && (
            <Link className="button" to={`/sign-up?next=${next}`}>
              {t.signUp.title}
            </Link>
          )}
        </div>
      </div>
    </Page>
  );
}

function InvitedVisitor({ invitation }: { invitation: string }) {
  const t = useTexts();
  const check = useQuery({
    queryKey: ['member invitation', invitation],
    queryFn: () => bodyOf(api.POST('/v1/member-invitations/check', { body: { invitation } })).then(() => true),
    staleTime: Infinity,
  });
  const hasEnded = check.error instanceof Problem && [410, 422].includes(check.error.status);
  return (
    <Page title={hasEnded ? t.membership.closed : t.membership.invited} width="narrow" above={<Welcome />}>
      {hasEnded ? (
        <ProblemNote>{t.problems.invitation_ended}</ProblemNote>
      ) : (
        <Load query={check}>{() => <SignUpForm next={`/membership#${invitation}`} token={invitation} />}</Load>
      )}
    </Page>
  );
}

function OwnMembership({ own, invitation }: { own: Membership; invitation: string }) {
  const t = useTexts();
  const me = useMe();
  const { has_checkout } = useStorefront();
  const isComplete = own.may_list && own.may_buy;
  const isUndecided = own.status === 'none' || own.status === 'invited';
  const canAccept = !!invitation && !isComplete && !own.invitation_id && own.status !== 'removed';
  async function accept() {
    const call = api.POST('/v1/member-invitations/accept', { body: { invitation } });
    await bodyOf(call).catch(renameProblem('gone', 'invitation_ended'));
    await reload('membership');
  }
  async function request({ note }: Record<string, string>) {
    await bodyOf(api.POST('/v1/membership/request', { body: { note } }));
    await reload('membership');
  }
  return (
    <div className="membership">
      <p role="status">{t.membership.states[isComplete ? 'approved' : own.status]}</p>
      {own.may_look && (
        <ul className="member-rights">
          <li>
            <Icon name="check" />
            {t.membership.has.may_look}
          </li>
          {rights.map((right) => (
            <li key={right} className={own[right] ? undefined : 'quiet'}>
              <Icon name={own[right] ? 'check' : 'close'} />
              {t.membership[own[right] ? 'has' : 'lacks'][right]}
            </li>
          ))}
        </ul>
      )}
      {canAccept && (
        <ActionButton kind="primary" action={accept}>
          {t.membership.accept}
        </ActionButton>
      )}
      {own.awaits_verification && <EmailPrompt reason={t.membership.verify({ email: own.email })} />}
      {!isComplete && isUndecided && !canAccept && !own.awaits_verification && !own.invitation_id && <JoinRule />}
      {own.may_request && (
        <Form submit={t.membership.request} isSecondary={canAccept || own.awaits_verification} onSubmit={request}>
          <Field name="note" label={t.membership.note} hint={t.membership.noteHint} rows={3} maxLength={500} />
        </Form>
      )}
      {own.may_look && (
        <Link className={`button ${isComplete ? 'primary' : ''}`} to="/">
          {t.actions.browse}
        </Link>
      )}
      {!isComplete && (
        <nav aria-label={t.membership.title}>
          {has_checkout && <Link to="/orders">{t.nav.orders}</Link>}
          {has_checkout && me?.capabilities.includes('seller') && <Link to="/sell/payouts">{t.payouts.title}</Link>}
          <Link to="/account/privacy">{t.yourData.title}</Link>
          <Link to="/support">{t.support.contact}</Link>
        </nav>
      )}
    </div>
  );
}
