/** Loads and removes the towns and postal codes. They are no part of the draft: a change applies at once. */
import './page.css';

import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf, Problem } from '../../../api/client';
import { placeCountriesQuery } from '../../../api/places';
import { queryClient } from '../../../api/queries';
import { countryName, formatDate } from '../../../texts/format';
import { textOf } from '../../../texts/language';
import { type OwnerTexts, useOwnerTexts } from '../../../texts/owner_texts';
import { useAction } from '../../../ui/action';
import { Button } from '../../../ui/button';
import { PlacesCredit } from '../../../ui/forms/place_field';
import { Load, Loading } from '../../../ui/page';
import { ProblemNote, problemText } from '../../../ui/problem';
import { Confirmation } from '../confirmation';
import { Setting } from '../fields';
import { OwnerIcon } from '../icons';
import { LocalProblem } from '../local_problem';
import { OwnerPage, Panel } from '../owner_page';

const downloads = 'https://download.geonames.org/export/zip/';

const reloadPlaces = () => queryClient.invalidateQueries({ queryKey: ['places'] });

export default function Places() {
  const t = useOwnerTexts().owner.places;
  return (
    <OwnerPage title={t.title} intro={t.intro} aside={<FilePanel />}>
      <Countries />
    </OwnerPage>
  );
}

function Countries() {
  const t = useOwnerTexts().owner.places;
  const query = useQuery(placeCountriesQuery);
  const [asked, setAsked] = useState<string>();
  const removal = useAction(async (code: string) => {
    await bodyOf(api.DELETE('/v1/admin/places/countries/{code}', { params: { path: { code } } })).finally(reloadPlaces);
  });
  return (
    <Panel title={t.loaded}>
      <Load query={query} ghost={<Loading count={2} />}>
        {(countries) =>
          countries.length === 0 ? (
            <p>{t.none}</p>
          ) : (
            <ul className="owner-rows">
              {countries.map(({ country, towns, postal_codes, loaded_at }) => (
                <li key={country}>
                  <div>
                    <strong>{countryName(country)}</strong>
                    <span className="quiet">
                      {t.counts({ towns, codes: postal_codes, date: formatDate(loaded_at) })}
                    </span>
                  </div>
                  <Button
                    kind="round"
                    aria-label={t.removeOf({ country: countryName(country) })}
                    onPress={() => setAsked(country)}
                  >
                    <OwnerIcon name="remove" />
                  </Button>
                </li>
              ))}
            </ul>
          )
        }
      </Load>
      <ProblemNote error={removal.error} />
      <p className="quiet">
        <PlacesCredit />
      </p>
      {asked && (
        <Confirmation
          title={t.removeOf({ country: countryName(asked) })}
          confirm={t.remove}
          isPending={removal.isPending}
          onConfirm={() => removal.run(asked, { onSettled: () => setAsked(undefined) })}
          onCancel={() => setAsked(undefined)}
        >
          <p>{t.removeHint}</p>
        </Confirmation>
      )}
    </Panel>
  );
}

async function sendFile(file: File) {
  const { token } = await bodyOf(api.POST('/v1/admin/places/uploads', { body: {} }));
  const call = api.PUT('/v1/admin/places/uploads/{token}', {
    params: { path: { token } },
    headers: { 'Content-Type': 'application/octet-stream' },
    body: file as never, // the schema has only JSON bodies
    bodySerializer: () => file,
  });
  return bodyOf(call);
}

function refusalText(t: OwnerTexts, error: Error): string {
  const { refusals, atLine } = t.owner.places;
  const { code, meta } = error instanceof Problem ? error : { code: '', meta: {} as Problem['meta'] };
  const text = textOf(refusals, code === 'payload_too_large' ? 'size' : String(meta.reason ?? code));
  if (!text) return problemText(t, error);
  return meta.line ? atLine({ line: String(meta.line), text }) : text;
}

function FilePanel() {
  const all = useOwnerTexts();
  const t = all.owner.places;
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: sendFile,
    onSettled: reloadPlaces,
    networkMode: 'always',
  });
  function choose({ target }: React.ChangeEvent<HTMLInputElement>) {
    if (target.files?.[0]) mutate(target.files[0]);
    target.value = ''; // or the same file could not be chosen again
  }
  const link = (
    <a href={downloads} target="_blank" rel="noreferrer">
      {t.download}
    </a>
  );
  return (
    <Panel
      title={t.load}
      hint={
        <>
          {t.loadHint} {link}
        </>
      }
    >
      <LocalProblem pointer="/file" text={error ? refusalText(all, error) : undefined}>
        <Setting pointer="/file" label={t.file} hint={t.fileHint}>
          {(control) => <input {...control} type="file" accept=".zip,.txt" disabled={isPending} onChange={choose} />}
        </Setting>
      </LocalProblem>
      <p role="status" className="places-status">
        {isPending && t.loading}
        {data &&
          t.done({
            countries: data.countries.map(({ country }) => countryName(country)).join(', '),
            skipped: data.skipped_lines,
          })}
      </p>
    </Panel>
  );
}
