import { defineStateMachine } from '../src/index.js';

export const initial = () => ({
  map: new Map([
    ['a', { n: 1n, at: new Date(1) }],
    ['b', { n: 2n, at: new Date(2) }],
  ]),
  dates: new Map([['a', new Date(3)]]),
  set: new Set([3, 1, 2]),
  objects: new Set([{ n: 0 }]),
  list: [
    { n: 2, bytes: Uint8Array.of(1) },
    { n: 1, bytes: Buffer.from('ab') },
  ],
  times: [new Date(4), new Date(5)],
  plain: { nothing: undefined, nan: Number.NaN },
});

export const steps = [
  (s) => s.map.delete('a'),
  (s) => s.map.set('a', { n: 7n, at: new Date(7) }),
  (s) => s.map.forEach((one) => void one.n++),
  (s) => s.map.get('b').at.setTime(s.list.length),
  (s) => s.dates.forEach((date) => void date.setTime(9)),
  (s) => [...s.dates.values()][0].setTime(8),
  (s) => s.set.delete(3),
  (s) => s.set.add(3),
  (s) => s.objects.forEach((one) => void one.n++),
  (s) => s.list.sort((a, b) => a.n - b.n),
  (s) => s.list.push({ n: 0, bytes: Buffer.alloc(1) }),
  (s) => s.list.find(({ n }) => n === 1)?.bytes.fill(5),
  (s) => s.list.map(({ bytes }) => bytes[0]++),
  (s) => s.list.splice(0, 1)[0]?.bytes.fill(6),
  (s) => s.times.forEach((date) => void date.setTime(11)),
  (s) => s.times.pop()?.setTime(12),
  (s) => s.times.slice()[0]?.setTime(13),
  (s) => Object.values(s.times)[0]?.setTime(14),
  (s) => delete s.plain.nan,
];

export function run(state, { numbers, fails }) {
  for (const number of numbers) steps[number](state);
  if (fails) throw new Error('no');
}

export const stepper = defineStateMachine({
  initial: initial(),
  commands: { run },
  queries: { run, all: (state) => state },
});
export const entry = (type, payload) => ({ index: 1, term: 1, clusterTime: 0, command: { type, payload } });
