/** The distance and the opening hours of a pick-up point, for people. */

export function formatDistance(metres: number, language: string): string {
  const isFar = metres >= 995;
  const style = { style: 'unit', unit: isFar ? 'kilometer' : 'meter', maximumFractionDigits: 1 } as const;
  return new Intl.NumberFormat(language, style).format(isFar ? metres / 1000 : Math.round(metres / 10) * 10);
}

/** `days` starts with Monday. Returns a line for each run of days with the same hours, and none for closed days. */
export function formatOpeningHours(days: string[], language: string, allDay: string): string[] {
  // 1 January 2024 was a Monday.
  const nameOf = (day: number) => new Date(2024, 0, 1 + day).toLocaleDateString(language, { weekday: 'short' });
  return days.flatMap((hours, first) => {
    if (!hours || days[first - 1] === hours) return [];
    let last = first;
    while (days[last + 1] === hours) last++;
    const names = last > first ? `${nameOf(first)}–${nameOf(last)}` : nameOf(first);
    return `${names} ${hours === '00:00-23:59' ? allDay : hours.replace(/-/g, '–')}`;
  });
}
