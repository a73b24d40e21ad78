import { expect, it } from 'vitest';
import { RaftError } from '../../src/index.js';
import { Calls } from '../../src/node/loop/pending-calls.js';
import { ApplyCall } from '../../src/node/writes/apply-call.js';
import { after, clock } from '../node/support/clock.js';
import { TestCluster } from '../node/support/cluster.js';

// An error costs far more than a call: with one for each, 100,000 calls settled seconds after their deadline.

const stopped = new RaftError('RAFT_STOPPED', 'stopped');
const ends: Record<string, (calls: Calls, controller: AbortController) => unknown> = {
  'their deadline': () => after(101),
  'their signal': (_, controller) => controller.abort(stopped),
  'the end of the node': (calls) => calls.rejectAll(stopped),
};

it.each(Object.entries(ends))(
  'commands that fail together by %s share error objects: an indeterminate one for those already proposed, and one for the rest',
  async (_, end) => {
    const calls = new Calls(clock);
    const controller = new AbortController();
    const proposed = [true, false, false, true, false, true];
    const errors: RaftError[] = [];
    const reject = (error: unknown): number => errors.push(error as RaftError);
    for (const isProposed of proposed) {
      const call = new ApplyCall(Buffer.from('1'), '', undefined, true, () => true, reject, reject);
      call.proposed = isProposed;
      calls.open(call, 100, controller.signal);
    }
    await end(calls, controller);
    expect(errors.map(({ indeterminate }) => indeterminate)).toEqual(proposed);
    expect(new Set(errors).size).toBe(2);
  },
);

it('reads that time out together share an error with those of the same kind', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const node = await cluster.start('a');
  const bounded = [10, 20].map((maxStalenessMs) => ({ consistency: 'bounded', maxStalenessMs }) as const);
  const reads = [{}, ...bounded, {}, ...bounded].map((options) => node.read('total', { ...options, timeoutMs: 100 }));
  const errors = await Promise.all(reads.map((read) => read.catch((error: unknown) => error)));
  expect(errors.map((error) => errors.indexOf(error))).toEqual([0, 1, 2, 0, 1, 2]);
});
