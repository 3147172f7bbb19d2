import { type ReactNode, useState } from 'react';

import { pictureSources, pictureUrl } from '../api/pictures';

interface PhotoProps {
  id: string | null | undefined;
  /** The width at which the page shows the picture. The browser chooses a file by it. */
  sizes: string;
  alt?: string;
  /** Shown if there is no picture, or if it was deleted or hidden. */
  children?: ReactNode;
}

/** A picture that somebody has uploaded. */
export function Photo({ id, sizes, alt = '', children }: PhotoProps) {
  const [failed, setFailed] = useState<string>();
  if (!id || failed === id) return children;
  return (
    <img
      className="photo"
      loading="lazy"
      sizes={sizes}
      srcSet={pictureSources(id)}
      src={pictureUrl(id, 480)}
      alt={alt}
      onError={() => setFailed(id)}
    />
  );
}
