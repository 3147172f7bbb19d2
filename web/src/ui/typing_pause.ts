import { useEffect, useState } from 'react';

const typingPauseMs = 120;

/** Returns the value as it was when the person last paused, so that not every key causes a request. */
export function useAfterPause<T>(typed: T): T {
  const [paused, setPaused] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(() => setPaused(typed), typingPauseMs);
    return () => clearTimeout(timer);
  }, [typed]);
  return paused;
}
