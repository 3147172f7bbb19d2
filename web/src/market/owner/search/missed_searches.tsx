/** The most frequent searches that found nothing. Each can become a synonym in the draft. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../../../api/client';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Load, Loading } from '../../../ui/page';
import { Badge } from '../badge';
import { Confirmation } from '../confirmation';
import { TextSetting } from '../fields';
import { limits } from '../limits';
import { LocalProblem } from '../local_problem';
import { Panel } from '../owner_page';
import { type Groups, hasSynonym, mistakeIn, readGroup, withSynonym } from './synonyms';

interface MissedSearchesProps {
  /** The synonyms of all languages. */
  allGroups: Groups;
  /** The list that gets a new synonym. */
  groups: Groups;
  onChange: (groups: Groups) => void;
}

export function MissedSearches({ allGroups, groups, onChange }: MissedSearchesProps) {
  const t = useOwnerTexts().owner.search;
  const query = useQuery({
    queryKey: ['missed searches'],
    queryFn: async () =>
      (await bodyOf(api.GET('/v1/admin/missed-searches', { params: { query: { limit: 100 } } }))).data,
    gcTime: 0,
  });
  const [asked, setAsked] = useState<string>();
  function add(words: string, known: string) {
    onChange(withSynonym(groups, words, known));
    setAsked(undefined);
  }
  return (
    <Panel title={t.missed} hint={t.missedHint}>
      <Load query={query} ghost={<Loading count={3} />}>
        {(searches) =>
          searches.length === 0 ? (
            <p>{t.noneMissed}</p>
          ) : (
            <ol className="owner-rows missed-searches">
              {searches.map(({ q, count }) => (
                <li key={q}>
                  <div>
                    <Link to={`/?${new URLSearchParams({ q })}`} target="_blank">
                      {q}
                    </Link>
                    <span className="quiet">{t.times({ count })}</span>
                  </div>
                  {hasSynonym(allGroups, asSynonym(q)) && <Badge>{t.hasSynonym}</Badge>}
                  <Button kind="plain" aria-label={t.addFor({ words: q })} onPress={() => setAsked(asSynonym(q))}>
                    {t.add}
                  </Button>
                </li>
              ))}
            </ol>
          )
        }
      </Load>
      {asked !== undefined && <SynonymQuestion searched={asked} onAdd={add} onCancel={() => setAsked(undefined)} />}
    </Panel>
  );
}

/** A synonym cannot contain what separates synonyms. */
const asSynonym = (text: string) => readGroup(text).join(' ');

interface QuestionProps {
  searched: string;
  onAdd: (words: string, known: string) => void;
  onCancel: () => void;
}

/** The searched words can be edited, because often only one of them is unknown. */
function SynonymQuestion({ searched, onAdd, onCancel }: QuestionProps) {
  const t = useOwnerTexts().owner.search;
  const [words, setWords] = useState(searched);
  const [known, setKnown] = useState('');
  const [isTried, setTried] = useState(false);
  const pair = [asSynonym(words), asSynonym(known)] as const;
  const mistake = pair.includes('') ? 'missing' : mistakeIn([...pair]);

  function confirm() {
    setTried(true);
    if (!mistake) onAdd(...pair);
  }
  const field = { maxLength: limits.synonymLength };
  return (
    <Confirmation title={t.add} confirm={t.addToList} onConfirm={confirm} onCancel={onCancel}>
      <TextSetting {...field} pointer="/searched" label={t.searched} value={words} onChange={setWords} />
      <LocalProblem pointer="/known" text={isTried && mistake ? t.mistakes[mistake] : undefined}>
        <TextSetting {...field} pointer="/known" label={t.known} hint={t.knownHint} value={known} onChange={setKnown} />
      </LocalProblem>
    </Confirmation>
  );
}
