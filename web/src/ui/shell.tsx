/** The frame of all pages: top bar, navigation, notices. */
import { useIsFetching } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useState, useSyncExternalStore } from 'react';
import { Link, type Location, NavLink, Outlet, ScrollRestoration, useLocation, useNavigation } from 'react-router-dom';

import { useNeedsProof } from '../api/proof';
import { useCart, useLiveAccount, useMe, useUnread } from '../api/queries';
import { sendWaitingMessages } from '../api/outbox';
import { served } from '../api/served';
import { actingSecret, stopActing } from '../api/session';
import { SearchField } from '../catalog/browse_search';
import { Brand } from '../market/brand';
import { Footer } from '../market/footer';
import { useLook } from '../market/look';
import { useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { useHasOrders } from '../trade/has_orders';
import { Bell } from './bell';
import { Button } from './button';
import { Icon, type IconName } from './icons';
import { LanguageSwitch } from './language_switch';
import { ConsentRequest } from './legal';
import { NotFound } from './not_found';
import { Notices } from './notices';
import { chooseNextScheme, useScheme } from './scheme';

/** An address that is opened from outside has the key "default", which says nothing about the page. */
const scrollKey = ({ key, pathname, search }: Location) => (key === 'default' ? pathname + search : key);

const ProofDialog = lazy(() => import('./proof_dialog'));

export function Shell() {
  const needsProof = useNeedsProof();
  const t = useTexts();
  const me = useMe();
  const { key } = useLocation();
  const [firstKey] = useState(key);
  useLook();
  useLiveAccount();
  useEffect(() => {
    if (me) void sendWaitingMessages(me.id);
  }, [me]);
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
      {served.is_missing && key === firstKey ? <NotFound /> : <Outlet />}
      <Footer />
      <Notices />
      <Suspense>{needsProof && <ProofDialog />}</Suspense>
      <ScrollRestoration getKey={scrollKey} />
    </>
  );
}

function Navigation() {
  const t = useTexts();
  const me = useMe();
  const cart = useCart().data;
  const unread = useUnread();
  const { has_checkout } = useStorefront();
  const hasOrders = useHasOrders();
  const { pathname, search } = useLocation();
  const next = pathname.startsWith('/sign') ? '' : `?next=${encodeURIComponent(pathname + search)}`;
  const inCart = cart?.lines.length ?? 0;
  const cartItem = has_checkout && (
    <Item to="/cart" icon="cart" name={t.nav.cart} count={inCart} countText={t.nav.inCart({ count: inCart })} />
  );
  return (
    <nav className="main-nav" aria-label={t.nav.label}>
      <Item to="/sell" icon="sell" name={t.nav.sell} />
      {me ? (
        <>
          <Item
            to="/messages"
            icon="messages"
            name={t.nav.messages}
            count={unread}
            countText={t.nav.unread({ count: unread })}
          />
          <Item to="/wishlist" icon="heart" name={t.wishes.title} />
          {hasOrders && <Item to="/orders" icon="orders" name={t.nav.orders} />}
          {cartItem}
          <Item to="/account" icon="account" name={t.nav.account} />
        </>
      ) : (
        <>
          {cart && cartItem}
          <Item to={`/sign-in${next}`} icon="account" name={t.nav.signIn} />
        </>
      )}
    </nav>
  );
}

function Item({
  to,
  icon,
  name,
  count = 0,
  countText,
}: {
  to: string;
  icon: IconName;
  name: string;
  count?: number;
  countText?: string;
}) {
  return (
    <NavLink to={to}>
      <Icon name={icon} />
      <span>{name}</span>
      {count > 0 && (
        <>
          <span className="count" aria-hidden="true">
            {count > 99 ? '99+' : count}
          </span>
          <span className="hidden"> {countText}</span>
        </>
      )}
    </NavLink>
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
