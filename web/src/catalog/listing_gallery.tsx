/** The pictures of a listing: a strip that can be swiped, and a button for each picture. */
import { useRef, useState } from 'react';

import { pictureUrl } from '../api/pictures';
import type { Listing } from '../api/types';
import { useTexts } from '../texts/language';
import { Picture } from '../ui/listing';
import { ReportButton } from '../ui/moderation';
import { Photo } from '../ui/photo';

export function Gallery({ listing: { id, category, title, images }, isOwn }: { listing: Listing; isOwn: boolean }) {
  const t = useTexts();
  const strip = useRef<HTMLDivElement>(null);
  const [shown, setShown] = useState(0);
  if (!images?.length) return <Picture category={category} id={id} />;
  return (
    <section className="gallery" aria-label={t.pictures.title}>
      <div
        className="gallery-strip"
        ref={strip}
        onScroll={({ currentTarget }) => setShown(Math.round(currentTarget.scrollLeft / currentTarget.clientWidth))}
      >
        {images.map((image, index) => (
          <a key={image} href={pictureUrl(image, 1600)} target="_blank">
            <Photo
              id={image}
              sizes="(max-width: 48rem) 100vw, 40rem"
              alt={`${t.pictures.nth({ number: index + 1 })}: ${title}`}
            >
              {t.pictures.unavailable}
            </Photo>
          </a>
        ))}
      </div>
      <div className="gallery-choices">
        {images.length > 1 &&
          images.map((image, index) => (
            <button
              key={image}
              aria-label={t.pictures.nth({ number: index + 1 })}
              aria-current={index === shown}
              onClick={() => strip.current?.scrollTo(index * strip.current.clientWidth, 0)}
            >
              <Picture category={category} id={id} images={[image]} />
            </button>
          ))}
        {!isOwn && <ReportButton target={images[shown] ?? images[0]!} label={t.moderation.reportPicture} />}
      </div>
    </section>
  );
}
