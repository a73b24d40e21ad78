import { expect, it } from 'vitest';
import type { LeadershipContext } from '../../../src/index.js';
import { LeadershipTasks } from '../../../src/node/leadership/tasks.js';
import { after, clock } from '../support/clock.js';
import { contextWith } from '../support/context.js';

function leader() {
  const replica = {
    leadership: { firstIndex: 1 } as object | null,
    id: 'a',
    configuration: { voters: ['a'] },
    term: 1,
    leaseUntil: Number.POSITIVE_INFINITY,
    wantLease() {},
    tasksUntil() {
      return this.leaseUntil;
    },
  };
  const parts = { applied: { current: 0 }, replica: { ...replica, options: { electionTimeoutMinMs: 100 } } };
  const tasks = new LeadershipTasks(
    contextWith({ ...parts, options: {}, driver: { wake() {} }, onThrow: () => {}, onIdle: () => {} }),
  );
  return { replica: parts.replica, tasks };
}

it.each([true, false])(
  'a leadership task from an earlier term is started again in the new term once it returns, if it is still registered (%s)',
  async (stays) => {
    const { replica, tasks } = leader();
    const terms: number[] = [];
    let end = (): void => {};
    const remove = tasks.add(({ term }) => {
      terms.push(term);
      return new Promise((resolve) => (end = resolve));
    });
    replica.term = 2;
    tasks.poll();
    if (!stays) remove();
    end();
    await after(1);
    expect(terms).toEqual(stays ? [1, 2] : [1]);
    tasks.stop();
  },
);

it('the signal of a task aborts when the lease ends, though nothing else happens', async () => {
  const { replica, tasks } = leader();
  replica.leaseUntil = clock.now() + 50;
  const ended = new Promise<number>((resolve) => {
    tasks.add(async ({ signal }) => signal.addEventListener('abort', () => resolve(clock.now())));
  });
  expect(await ended).toBe(replica.leaseUntil);
});

it('holdsLease turns false before the signal aborts, and stays false in a later term', () => {
  const { replica, tasks } = leader();
  const contexts: LeadershipContext[] = [];
  tasks.add(async (context) => void contexts.push(context));
  const { holdsLease, signal } = contexts[0]!;
  expect(holdsLease()).toBe(true);
  replica.leaseUntil = clock.now();
  expect([holdsLease(), signal.aborted]).toEqual([false, false]);
  Object.assign(replica, { term: 2, leaseUntil: Number.POSITIVE_INFINITY });
  expect(holdsLease()).toBe(false);
  tasks.stop();
});
