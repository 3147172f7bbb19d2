/** The owner closes the market, and chooses the people who may look, join, list and buy. */
import { useState } from 'react';
import { Link } from 'react-router';

import { serverNow } from '../api/client';
import { useDraft } from '../market/owner/draft';
import { ChoiceSetting, TextSetting } from '../market/owner/fields';
import { OwnerPage, Panel } from '../market/owner/owner_page';
import type { Settings } from '../market/owner/settings';
import { translate } from '../market/storefront';
import { useOwnerTexts } from '../texts/owner_texts';
import { formatMoment } from '../ui/access';
import { Checkbox } from '../ui/forms/checkbox';

type Rules = NonNullable<Settings['membership']>;

const rights = ['look', 'join', 'list', 'buy'] as const;
const groups = ['everybody', 'invited', 'approved'] as const;
const now = () => new Date(serverNow()).toISOString();

export default function OwnerMembershipPage() {
  const t = useOwnerTexts();
  const { draft, saved, change } = useDraft();
  function turn(on: boolean) {
    const first = { look: 'invited', join: 'invited', list: 'invited', buy: 'invited' } as const;
    const rules = draft.membership ?? { ...first, mail_domains: [], members_before: now() };
    change((next) => (next.membership = on || saved.membership ? { ...rules, on } : saved.membership));
  }
  return (
    <OwnerPage title={t.owner.nav.membership} intro={t.closedMarket.intro}>
      <Panel hint={draft.membership?.on ? t.closedMarket.isOn : t.closedMarket.isOff}>
        <Checkbox checked={!!draft.membership?.on} onChange={({ target }) => turn(target.checked)}>
          {t.closedMarket.on}
        </Checkbox>
        {saved.membership?.on && <Link to="/staff/members">{t.closedMarket.manage}</Link>}
      </Panel>
      {draft.membership?.on && <Parts rules={draft.membership} />}
    </OwnerPage>
  );
}

function PublicPages() {
  const { closedMarket: t, owner } = useOwnerTexts();
  const { draft, change } = useDraft();
  if (draft.pages.length === 0) return null;
  return (
    <Panel title={t.publicPages} hint={t.publicPagesHint}>
      {draft.pages.map((page, index) => (
        <Checkbox
          key={page.id}
          checked={!!page.is_public}
          onChange={({ target }) => change((next) => (next.pages[index]!.is_public = target.checked || null))}
        >
          {translate(page.title) || owner.pages.untitled}
        </Checkbox>
      ))}
    </Panel>
  );
}

function Parts({ rules }: { rules: Rules }) {
  const { closedMarket: t, owner } = useOwnerTexts();
  const { change } = useDraft();
  const [domains, setDomains] = useState(rules.mail_domains.join('\n'));
  const set = (members: Partial<Rules>) => change((next) => (next.membership = { ...rules, ...members }));
  function typeDomains(typed: string) {
    setDomains(typed);
    const names = typed.toLowerCase().match(/[^\s,;]+/g) ?? [];
    set({ mail_domains: [...new Set(names.map((name) => name.replace(/^@/, '')))] });
  }
  return (
    <>
      <Panel title={t.rights} hint={t.rightsHint}>
        {rights.map((right) => (
          <ChoiceSetting
            key={right}
            pointer={`/membership/${right}`}
            label={owner.parts[right]}
            hint={t.hints[right]}
            choices={groups.map((id) => ({ id, name: t.groups[id] }))}
            value={rules[right]}
            onChange={(group) => set({ [right]: group })}
          />
        ))}
        <TextSetting
          pointer="/membership/mail_domains"
          label={owner.parts.mail_domains}
          hint={t.domainsHint}
          rows={3}
          value={domains}
          onChange={typeDomains}
        />
      </Panel>
      {rules.look !== 'everybody' && <PublicPages />}
      <Panel
        title={owner.parts.members_before}
        hint={rules.members_before ? t.keptHint({ time: formatMoment(rules.members_before) }) : t.notKeptHint}
      >
        <Checkbox
          checked={!!rules.members_before}
          onChange={({ target }) => set({ members_before: target.checked ? now() : null })}
        >
          {t.keep}
        </Checkbox>
      </Panel>
    </>
  );
}
