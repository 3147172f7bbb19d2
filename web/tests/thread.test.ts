import { expect, test } from 'vitest';

import { mergeByTime } from '../src/community/thread';

const at = (second: number, name: string) => ({ at: `2027-01-01T12:00:0${second}.000Z`, name });

test('steps stand between the messages by time, and messages keep their order', () => {
  const messages = [at(2, 'first'), at(6, 'second'), at(4, 'third')];
  const steps = [at(9, 'paid'), at(9, 'buttons'), at(1, 'question'), at(5, 'offer')];
  expect(mergeByTime(messages, steps).map(({ name }) => name)).toEqual([
    'question',
    'first',
    'offer',
    'second',
    'third',
    'paid',
    'buttons',
  ]);
});
