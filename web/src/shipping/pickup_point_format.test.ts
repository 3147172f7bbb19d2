import { expect, test } from 'vitest';

import { formatDistance, formatOpeningHours } from './pickup_point_format';

test('a distance is rounded, and is in kilometres from one on', () => {
  expect([244, 996, 1440].map((metres) => formatDistance(metres, 'en'))).toEqual(['240 m', '1 km', '1.4 km']);
});

test('days with the same hours share a line, and closed days have none', () => {
  const days = ['09:00-18:00', '09:00-18:00', '', '09:00-18:00', '00:00-23:59', '00:00-23:59', ''];
  expect(formatOpeningHours(days, 'en', 'all day')).toEqual([
    'Mon–Tue 09:00–18:00',
    'Thu 09:00–18:00',
    'Fri–Sat all day',
  ]);
});
