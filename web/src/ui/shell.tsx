/** The frame of all pages: top bar, navigation, notices. */
import { useIsFetching } from '@tanstack/react-query';
import { type ReactNode, Suspense, useEffect, useState, useSyncExternalStore } from 'react';
import { Link, type Location, NavLink, ScrollRestoration, useLocation, useNavigation } from 'react-router';

import { factorPrompt, proofPrompt, signInPrompt, workPrompt } from '../api/prompts';
import { useCart, useLiveAccount, useMe, useUnread } from '../api/queries';
import { sendWaitingMessages } from '../api/outbox';
import { served } from '../api/served';
import { actingSecret, stopActing } from '../api/session';
import { SearchField } from '../catalog/browse_search';
import { Brand } from '../market/brand';
import { Footer } from '../market/footer';
import { useLook } from '../market/look';
import { useStorefront } from '../market/storefront';
import { GatedOutlet } from '../membership/gate';
import { useTexts } from '../texts/language';
import { useHasOrders, useOrdersToDo } from '../trade/has_orders';
import { useOffersToDo } from '../trade/offer_query';
import { useAbandonedIntent } from './after_sign_in';
import { Bell } from './bell';
import { Button } from './button';
import { Icon, type IconName } from './icons';
import { LanguageSwitch } from './language_switch';
import { lazyPart } from './lazy_part';
import { ConsentRequest } from './legal';
import { NotFound } from './not_found';
import { Notices } from './notices';
import { chooseNextScheme, useScheme } from './scheme';

/** An address that is opened from outside has the key "default", which says nothing about the page. */
const scrollKey = ({ key, pathname, search }: Location) => (key === 'default' ? pathname + search : key);

const ProofDialog = lazyPart(() => import('./proof_dialog'));
const SecondFactorDialog = lazyPart(() => import('../accounts/second_factor_dialog'));
const WorkDialog = lazyPart(() => import('../accounts/work_dialog'));
const SignInDialog = lazyPart(() => import('../accounts/sign_in_dialog'));

export function Shell() {
  const needsProof = proofPrompt.useIsOpen();
  const needsFactor = factorPrompt.useIsOpen();
  const needsWork = workPrompt.useIsOpen();
  const needsSignIn = signInPrompt.useIsOpen();
  const t = useTexts();
  const me = useMe();
  const { key } = useLocation();
  const [firstKey] = useState(key);
  useLook();
  useLiveAccount();
  useAbandonedIntent();
  useEffect(() => {
    if (me) void sendWaitingMessages(me.id);
  }, [me]);
  const accountId = me?.id;
  useEffect(() => {
    if (accountId && 'Notification' in window && Notification.permission === 'granted')
      import('../api/push').then(({ renewPush }) => renewPush()).catch(() => undefined); // the next visit tries again
  }, [accountId]);
  return (
    <>
      <a className="skip" href="#main">
        {t.nav.skip}
      </a>
      <header className="top">
        <Link to="/" className="logo">
          <Brand />
        </Link>
        <SearchField />
        {me !== undefined && <ShoppingLinks />}
        {me !== undefined && <Navigation />}
        <div className="switches">
          {!!me?.roles.length && (
            <Link className="button round" to="/staff" aria-label={t.staff.title} title={t.staff.title}>
              <Icon name="shield" />
            </Link>
          )}
          {me && <Bell />}
          <SupportLink />
          <LanguageSwitch />
          <SchemeSwitch />
        </div>
      </header>
      <Progress />
      <OfflineNote />
      <AccountNote />
      <ConsentRequest />
      {served.is_missing && key === firstKey ? <NotFound /> : <GatedOutlet />}
      <Footer />
      <Notices />
      <Suspense>{needsFactor && <SecondFactorDialog />}</Suspense>
      <Suspense>{needsWork && <WorkDialog />}</Suspense>
      <Suspense>{needsProof && <ProofDialog />}</Suspense>
      <Suspense>{needsSignIn && <SignInDialog />}</Suspense>
      <ScrollRestoration getKey={scrollKey} />
    </>
  );
}

/** A phone shows these beside the search field. */
function ShoppingLinks() {
  const t = useTexts();
  const me = useMe();
  const cart = useCart().data;
  const { has_checkout } = useStorefront();
  const inCart = cart?.lines.length ?? 0;
  return (
    <div className="shopping-links">
      {me && <Item to="/wishlist" icon="heart" name={t.wishes.title} />}
      {has_checkout && (me || cart) && (
        <Item to="/cart" icon="cart" name={t.nav.cart}>
          <Count count={inCart} text={t.nav.inCart({ count: inCart })} />
        </Item>
      )}
    </div>
  );
}

function focusSearch(event: React.MouseEvent) {
  event.preventDefault();
  const field = document.querySelector<HTMLInputElement>('#search');
  field?.focus({ preventScroll: true });
  field?.select();
}

/** A phone shows it as a bar at the bottom, and only that has Home and Search. */
function Navigation() {
  const t = useTexts();
  const me = useMe();
  const unread = useUnread();
  const offers = useOffersToDo();
  const news = [unread && t.nav.unread({ count: unread }), offers && t.nav.openOffers({ count: offers })];
  const hasOrders = useHasOrders();
  const toDo = useOrdersToDo();
  const { pathname, search } = useLocation();
  const next = pathname.startsWith('/sign') ? '' : `?next=${encodeURIComponent(pathname + search)}`;
  return (
    <nav className="main-nav" aria-label={t.nav.label}>
      <Item to="/" icon="home" name={t.nav.home} />
      <a href="#search" onClick={focusSearch}>
        <Icon name="search" />
        <span>{t.nav.search}</span>
      </a>
      <Item to="/sell" icon="sell" name={t.nav.sell} />
      {me ? (
        <>
          <Item to="/messages" icon="messages" name={t.nav.messages}>
            <Count count={unread + offers} text={news.filter(Boolean).join(', ')} />
          </Item>
          {hasOrders && (
            <Item to="/orders" icon="orders" name={t.nav.orders}>
              <Count count={toDo} text={t.nav.toDo({ count: toDo })} />
            </Item>
          )}
          <Item to="/account" icon="account" name={t.nav.account} />
        </>
      ) : (
        <Item to={`/sign-in${next}`} icon="account" name={t.nav.signIn} />
      )}
    </nav>
  );
}

function Item({ to, icon, name, children }: { to: string; icon: IconName; name: string; children?: ReactNode }) {
  return (
    <NavLink to={to}>
      <Icon name={icon} />
      <span>{name}</span>
      {children}
    </NavLink>
  );
}

/** The number on a link of the navigation. Screen readers read `text` instead. */
export function Count({ count, text }: { count: number; text: string }) {
  if (count === 0) return null;
  return (
    <>
      <span className="count" aria-hidden="true">
        {count > 99 ? '99+' : count}
      </span>
      <span className="hidden"> {text}</span>
    </>
  );
}

/** The query of the address is left out, because it may contain a code or search words. */
function SupportLink() {
  const t = useTexts();
  const from = encodeURIComponent(useLocation().pathname);
  return (
    <Link className="button round" to={`/support?from=${from}`} aria-label={t.support.contact}>
      <Icon name="help" />
    </Link>
  );
}

function SchemeSwitch() {
  const t = useTexts();
  return (
    <Button kind="round" aria-label={t.nav.scheme[useScheme()]} onPress={chooseNextScheme}>
      <Icon name="scheme" />
    </Button>
  );
}

/** A line under the top bar, only when something takes long. */
function Progress() {
  const isNavigating = useNavigation().state !== 'idle';
  const isFetching = useIsFetching({ predicate: (query) => query.state.data === undefined }) > 0;
  return <div className="progress" hidden={!isNavigating && !isFetching} />;
}

function listenToNetwork(listener: () => void) {
  window.addEventListener('online', listener);
  window.addEventListener('offline', listener);
  return () => {
    window.removeEventListener('online', listener);
    window.removeEventListener('offline', listener);
  };
}
function OfflineNote() {
  const t = useTexts();
  const isOnline = useSyncExternalStore(listenToNetwork, () => navigator.onLine);
  return (
    <div role="status" className="offline-note">
      {!isOnline && (
        <>
          <Icon name="offline" /> {t.states.offline}
        </>
      )}
    </div>
  );
}

function AccountNote() {
  const t = useTexts().staff;
  const me = useMe();
  const isActing = !!actingSecret();
  if (!me || (!isActing && me.standing === 'good')) return null;
  return (
    <div role="status" className="account-note">
      {isActing ? t.acting({ name: me.display_name }) : t.suspendedNote}
      {isActing && (
        <Button kind="plain" onPress={stopActing}>
          {t.stopActing}
        </Button>
      )}
    </div>
  );
}
