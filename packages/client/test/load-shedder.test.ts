import { expect, it } from 'vitest';
import { LoadShedder } from '../src/load-shedder.ts';
import { CallQueue } from '../src/queue.ts';

/** The codes of calls with a timeout of 1 s, after 950 ms in which one call was answered and `later` ones have arrived. */
function codesOf(kinds, later, laterKind = {}) {
  const queue = new CallQueue();
  const reject = (call, { code }) => Object.assign(call, { isSettled: true, code });
  const shedder = new LoadShedder({ pending: { reject } }, queue);
  const join = (at, kind = {}) => {
    const call = { timeoutMs: 1_000, deadline: { real: at + 1_000 }, isSettled: false, ...kind };
    queue.push(call);
    shedder.joined(call);
    return call;
  };
  const calls = kinds.map((kind) => join(0, kind));
  // No block is measured before this time.
  shedder.sent(2, 900);
  for (const at of later) join(at, laterKind);
  shedder.answered(1);
  shedder.shed(950);
  for (const call of queue.all) call.isSettled = true;
  return calls.map(({ code }) => code);
}

it('a late call yields to a flood, unless it is urgent, may have been applied, or is past its first deadline', () => {
  const kinds = [{ isInDoubt: true }, { isUrgent: true }, { isExtended: true }, { deadline: { real: 940 } }, {}];
  expect(codesOf(kinds, [900, 900])).toEqual([undefined, undefined, undefined, undefined, 'RAFT_OVERLOADED']);
});

it.for([
  ['no call follows it', []],
  ['no more calls have arrived than were answered', [900]],
  ['the later calls cannot finish either', [10, 10]],
  ['the later calls have time to wait', [900, 900], { timeoutMs: 60_000, deadline: { real: 60_900 } }],
])('a late call keeps its place if %s', ([, later, kind]) => {
  expect(codesOf([{}], later, kind)).toEqual([undefined]);
});
