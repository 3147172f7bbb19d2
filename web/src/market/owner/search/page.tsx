/** What the owner can do for the search: read what people did not find, and edit the synonyms. */
import './page.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf } from '../../../api/client';
import { baseOf } from '../../../texts/locale';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Load } from '../../../ui/page';
import { isSame, stepsOf } from '../document';
import { useDraft, useWantedPointer } from '../draft';
import { OwnerPage } from '../owner_page';
import { MissedSearches } from './missed_searches';
import type { Groups } from './synonyms';
import { SynonymsPanel } from './synonyms_panel';

export default function Search() {
  const t = useOwnerTexts().owner.search;
  const query = useQuery({
    queryKey: ['built-in synonyms'],
    queryFn: async () => (await bodyOf(api.GET('/v1/admin/market/presets'))).synonyms,
    staleTime: Infinity,
  });
  const wanted = useWantedPointer();
  return (
    <OwnerPage title={t.title} intro={t.intro}>
      <Load query={query}>{(builtIn) => <Panels key={wanted} builtIn={builtIn} wanted={wanted} />}</Load>
    </OwnerPage>
  );
}

function Panels({ builtIn, wanted }: { builtIn: Record<string, Groups>; wanted?: string }) {
  const { draft, change, language } = useDraft();
  const { languages } = draft;
  const [code, setCode] = useState(languages[Number(stepsOf(wanted ?? '')[1])]?.code ?? language);
  const index = Math.max(
    0,
    languages.findIndex((one) => one.code === code),
  );
  const builtInOf = (one: { code: string }) => builtIn[baseOf(one.code)] ?? [];
  const lists = languages.map((one) => one.synonyms ?? builtInOf(one));

  /** A list that equals the built-in one is not stored, so that it follows later versions. */
  function replace(groups: Groups | null) {
    change((next) => {
      const edited = next.languages[index]!;
      edited.synonyms = isSame(groups, builtInOf(edited)) ? null : groups;
    });
  }
  return (
    <div className="search-panels">
      <MissedSearches allGroups={lists.flat()} groups={lists[index]!} onChange={replace} />
      <SynonymsPanel index={index} groups={lists[index]!} onChange={replace} onLanguage={setCode} />
    </div>
  );
}
