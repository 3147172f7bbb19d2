import { type ReactNode, useState } from 'react';

import { pictureSources, pictureUrl } from '../api/pictures';
import { hasSession } from '../api/session';

interface PhotoProps {
  id: string | null | undefined;
  /** The width at which the page shows the picture. The browser chooses a file by it. */
  sizes: string;
  alt?: string;
  /** Set this for the main picture of a page, which is then loaded first. */
  isUrgent?: boolean;
  /** Shown if there is no picture, or if it was deleted or hidden. */
  children?: ReactNode;
}

/** A picture that somebody has uploaded. */
export function Photo({ id, sizes, alt = '', isUrgent, children }: PhotoProps) {
  const [failed, setFailed] = useState<string>();
  const [hidden, setHidden] = useState<string>();
  if (!id || failed === id) return children;
  // The owner and moderators still see a picture that moderation hides.
  if (hidden === id)
    return <img className="photo" src={`/v1/media/${id}/review`} alt={alt} onError={() => setFailed(id)} />;
  return (
    <img
      className="photo"
      loading={isUrgent ? 'eager' : 'lazy'}
      fetchPriority={isUrgent ? 'high' : undefined}
      sizes={sizes}
      srcSet={pictureSources(id)}
      src={pictureUrl(id, 480)}
      alt={alt}
      onError={() => (hasSession() ? setHidden(id) : setFailed(id))}
    />
  );
}
