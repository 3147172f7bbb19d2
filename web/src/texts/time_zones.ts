/** Time zones by their IANA names. */

export const deviceTimeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The browser's list lacks UTC, and may know the zone that is `current` under another name. */
export const timeZones = (current = 'UTC') =>
  [...new Set([current, 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort();
