/** The photos of a sale, a return or a dispute, which only both sides and staff can read. */
import './order.css';

import { lazy, Suspense, useState } from 'react';

import { Problem } from '../api/client';
import { useTexts } from '../texts/language';
import { FileButton, UploadList, useUploads } from '../ui/forms/uploads';
import { Icon } from '../ui/icons';

const Viewer = lazy(() => import('../catalog/listing_viewer'));

/** `paths` are addresses of the API. A tap opens the photo on the whole screen. */
export function PrivatePhotos({ paths }: { paths: string[] }) {
  const t = useTexts();
  const [opened, setOpened] = useState<number>();
  const [failed, setFailed] = useState<string[]>([]);
  const describe = (index: number) => t.pictures.nth({ number: index + 1 });
  if (paths.length === 0) return null;
  return (
    <>
      <ul className="order-photos">
        {paths.map((path, index) => (
          <li key={path}>
            <button type="button" className="picture" aria-label={describe(index)} onClick={() => setOpened(index)}>
              {failed.includes(path) ? (
                <Icon name="camera" />
              ) : (
                <img
                  className="photo"
                  src={`${path}?width=480`}
                  alt=""
                  loading="lazy"
                  onError={() => setFailed((known) => [...known, path])}
                />
              )}
            </button>
          </li>
        ))}
      </ul>
      {opened !== undefined && (
        <Suspense>
          <Viewer images={paths} first={opened} describe={describe} onClose={() => setOpened(undefined)} />
        </Suspense>
      )}
    </>
  );
}

/** The photos that a person adds to the form with this draft. */
export function usePhotos(draft: string) {
  const t = useTexts();
  const uploads = useUploads(10, [], `${draft}/pictures`);
  const field = (
    <div className="evidence-photos" role="group" aria-label={t.pictures.title}>
      <UploadList uploads={uploads} />
      <FileButton label={t.orders.addPhotos} onFiles={uploads.add} multiple />
      <p className="quiet">{t.orders.photosHint}</p>
    </div>
  );
  /** Waits for the uploads. Returns null if there are none, and throws a problem if one has failed. */
  async function finish() {
    const ids = await uploads.finish();
    if (!ids) throw new Problem(422, 'photo_missing');
    return ids.length > 0 ? ids : null;
  }
  return { field, finish, isEmpty: uploads.list.length === 0 };
}
