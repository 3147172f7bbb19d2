import { type MouseEvent, useEffect, useRef } from 'react';

import { api } from '../api/client';

/**
 * Returns the properties for the link of a sponsored place. It reports an impression when half of it is in view, and
 * its clicks. The server counts repeated reports once.
 */
export function useAdReports(token?: string | null) {
  const ref = useRef<HTMLAnchorElement>(null);
  const report = (type: 'impression' | 'click') =>
    void api.POST('/v1/ads/events', { body: { token: token!, type }, keepalive: true }).catch(() => undefined);
  useEffect(() => {
    if (!token || !ref.current) return;
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some((entry) => entry.intersectionRatio >= 0.5)) return;
        observer.disconnect();
        report('impression');
      },
      { threshold: 0.5 },
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, [token]);
  const onClick = ({ button }: MouseEvent) => button < 2 && report('click'); // 2 opens the context menu
  return token ? { ref, onClick, onAuxClick: onClick } : {};
}
