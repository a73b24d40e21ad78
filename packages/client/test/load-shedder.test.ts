import { expect, it } from 'vitest';
import { LoadShedder } from '../src/load-shedder.ts';
import { CallQueue } from '../src/queue.ts';

it('a call that is too late is rejected, unless it is urgent or may have been applied', () => {
  const late = { timeoutMs: 1_000, deadline: { real: 1_000 }, isSettled: false };
  const calls = [{ isInDoubt: true }, { isUrgent: true }, {}].map((kind) => ({ ...late, ...kind }));
  const queue = new CallQueue();
  for (const call of calls) queue.push(call);
  const reject = (call, { code }) => Object.assign(call, { isSettled: true, code });
  const shedder = new LoadShedder({ pending: { reject } }, queue);
  shedder.sent(2, 0);
  shedder.answered(1);
  shedder.shed(950);
  expect(calls.map(({ code }) => code)).toEqual([undefined, undefined, 'RAFT_OVERLOADED']);
});
