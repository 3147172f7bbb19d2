/** The frame of the owner's pages: navigation, draft and save bar. It only hides what the server would refuse. */
import './fields.css';
import './frame.css';

import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { Outlet, useBlocker } from 'react-router';

import { useOwnerTexts } from '../../texts/owner_texts';
import { Load, Message, Page } from '../../ui/page';
import { type DraftMarks, MenuFrame } from '../../ui/staff_menu';
import { useHasRole } from '../../ui/staff_roles';
import { TroubleBanner } from '../../ui/trouble_banner';
import { NewSheetReminder } from './backups/new_sheet';
import { Confirmation } from './confirmation';
import { isWithin } from './document';
import { DraftProvider, useDraft } from './draft';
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
  const { changed, problems, generation } = useDraft();
  const marks: DraftMarks = {};
  for (const { path, members } of ownerPages) {
    if (members.some((member) => changed.includes(member))) marks[path] = 'changed';
    if (problems.some(({ pointer }) => pageOf(pointer)?.path === path)) marks[path] = 'refused';
  }
  return (
    <MenuFrame marks={marks}>
      <div className="owner">
        <Outlet key={generation} />
        <SaveBar />
      </div>
    </MenuFrame>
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
