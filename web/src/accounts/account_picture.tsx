/** The section of the account page that sets the profile picture. */
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { queryClient, reload, useMe } from '../api/queries';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { preparePhoto } from '../ui/photos/prepare';
import { uploadPicture } from '../ui/photos/upload';
import { ProblemNote } from '../ui/problem';
import { FileButton, useFileDrop } from '../ui/forms/uploads';

export function ProfilePicture() {
  const t = useTexts();
  const me = useMe()!;
  const [progress, setProgress] = useState(0);
  const save = useAction(async (file: File | null) => {
    setProgress(0);
    const image = file && (await uploadPicture(await preparePhoto(file), setProgress));
    queryClient.setQueryData(['me'], await bodyOf(api.PUT('/v1/me/avatar', { body: { image } })));
    await reload('person', me.id);
  });
  const choose = ([file]: File[]) => file && !save.isPending && save.run(file);
  return (
    <section aria-labelledby="portrait">
      <h2 id="portrait">{t.pictures.portrait}</h2>
      <div className="drop-area" {...useFileDrop(choose)}>
        <div className="buttons">
          <FileButton label={t.pictures.choose} onFiles={choose} />
          {me.avatar && (
            <Button kind="plain" onPress={() => save.run(null)} isPending={save.isPending}>
              {t.pictures.removePortrait}
            </Button>
          )}
        </div>
        {save.isPending && <progress value={progress} aria-label={t.pictures.uploading} />}
        <ProblemNote error={save.error} />
        <p className="quiet">{t.pictures.hint}</p>
      </div>
    </section>
  );
}
