/** The frame of the owner's pages: navigation, draft and save bar. It only hides what the server would refuse. */
import './fields.css';
import './frame.css';

import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { Link, NavLink, Outlet, useBlocker, useLocation } from 'react-router-dom';

import { useOwnerTexts } from '../../texts/owner_texts';
import { WithGuide } from '../../ui/guide_link';
import { Icon } from '../../ui/icons';
import { Load, Message, Page } from '../../ui/page';
import { useHasRole } from '../../ui/staff';
import { TroubleBanner } from '../../ui/trouble_banner';
import { NewSheetReminder } from './backups/new_sheet';
import { Confirmation } from './confirmation';
import { isWithin } from './document';
import { DraftProvider, useDraft } from './draft';
import { OwnerIcon } from './icons';
import { ownerPages, pageOf } from './places';
import { settingsQuery } from './requests';
import { SaveBar } from './save_bar';

export default function Frame() {
  const t = useOwnerTexts().owner;
  const isAdministrator = useHasRole()('administrator');
  const query = useQuery({ ...settingsQuery, enabled: isAdministrator });
  if (!isAdministrator) {
    return (
      <Page title={t.only} ownHeading>
        <Message icon="warning" title={t.only} isHeading />
      </Page>
    );
  }
  if (!query.data) {
    return (
      <Page title={t.title} ownHeading>
        <Load query={query}>{() => null}</Load>
      </Page>
    );
  }
  return (
    <DraftProvider first={query.data}>
      <TroubleBanner />
      <NewSheetReminder />
      <Layout />
      <LeaveWarning />
    </DraftProvider>
  );
}

function Layout() {
  return (
    <div className="owner">
      <Navigation />
      <div className="owner-content">
        <WithGuide>
          <Outlet key={useDraft().generation} />
        </WithGuide>
        <SaveBar />
      </div>
    </div>
  );
}

function Navigation() {
  const t = useOwnerTexts();
  const { changed, problems } = useDraft();
  const { pathname } = useLocation();
  const bar = useRef<HTMLElement>(null);
  // On a phone the entries are one row that scrolls sideways.
  useEffect(() => {
    const current = bar.current?.querySelector<HTMLElement>('[aria-current]');
    if (current) bar.current?.scrollTo({ left: current.offsetLeft - (innerWidth - current.offsetWidth) / 2 });
  }, [pathname]);
  return (
    <nav ref={bar} className="owner-nav" aria-label={t.owner.title}>
      {ownerPages.map((page) => {
        const isRefused = problems.some(({ pointer }) => pageOf(pointer) === page);
        const isChanged = page.members.some((member) => changed.includes(member));
        return (
          <NavLink key={page.path} to={page.path} end={page.path === '/owner'}>
            <OwnerIcon name={page.name} />
            {t.owner.nav[page.name]}
            {(isChanged || isRefused) && <span className={`nav-mark ${isRefused ? 'refused' : ''}`} />}
          </NavLink>
        );
      })}
      <Link to="/staff" className="apart">
        <Icon name="shield" />
        {t.staff.title}
      </Link>
    </nav>
  );
}

function LeaveWarning() {
  const t = useOwnerTexts().owner;
  const { changed } = useDraft();
  const isChanged = changed.length > 0;
  const blocker = useBlocker(({ nextLocation }) => isChanged && !isWithin(nextLocation.pathname, '/owner'));
  useEffect(() => {
    if (!isChanged) return;
    const warn = (event: Event) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [isChanged]);
  if (blocker.state !== 'blocked') return null;
  return (
    <Confirmation
      title={t.save.leaveQuestion}
      confirm={t.save.leave}
      onConfirm={blocker.proceed}
      onCancel={blocker.reset}
    >
      <p>{t.save.lost({ parts: changed.map((member) => t.parts[member]).join(', ') })}</p>
    </Confirmation>
  );
}
