import { expect, it } from 'vitest';
import { EventLog } from '../src/http/event-log.js';

const idsIn = ({ bytes }) => [...String(bytes).matchAll(/^id: (.*)$/gm)].map(([, id]) => id);

/** Five notable events, of which the history holds two. */
function filled() {
  const log = new EventLog(2);
  for (let count = 0; count < 5; count++) log.add({ type: 'snapshot.completed' });
  return { log, ids: idsIn(log.read(1, false)) };
}

it('a client that resumes before the history gets no event twice', () => {
  const { log, ids } = filled();
  expect([ids.length, idsIn(log.read(log.after(ids[1]), false))]).toEqual([5, ids.slice(2)]);
});

it.each([
  ['0', 1],
  ['5', 6],
  ['6', undefined],
  ['-1', undefined],
  ['1.5', undefined],
  ['x', undefined],
])('an id with the number %s resumes at %s', (number, next) => {
  const { log, ids } = filled();
  expect(log.after(ids[0].replace(/\d+$/, number))).toBe(next);
});
