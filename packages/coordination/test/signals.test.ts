import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { cron, queue } from '../src/index.ts';
import { alone, mortalKv } from './support/queues.ts';

describe.each([
  ['cron', (kv, handler, options) => cron(kv, 'report', '* * * * *', handler, options)],
  ['work', (kv, handler, options) => queue(kv, 'q').work(handler, options)],
])('the signal of %s', (_, start) => {
  async function runAWhile({ jobs }) {
    await jobs.push(1);
    await after(180_000);
  }

  it('ends the runs, and lets another call take over', async () => {
    await using one = await alone();
    const ending = new AbortController();
    const runs = [];
    start(one.kv, () => void runs.push('first'), { signal: ending.signal });
    await runAWhile(one);
    expect(runs.splice(0)).toContain('first');
    ending.abort();
    await using _second = start(one.kv, () => void runs.push('second'));
    await runAWhile(one);
    expect(new Set(runs)).toEqual(new Set(['second']));
  });

  it('gives a run the time that stop gives it, and then aborts it', async () => {
    await using one = await alone();
    const ending = new AbortController();
    const started = Promise.withResolvers();
    const handler = ({ signal }) => {
      started.resolve(signal);
      return new Promise((resolve) => signal.addEventListener('abort', resolve));
    };
    start(one.kv, handler, { signal: ending.signal, onError() {} });
    await runAWhile(one);
    const signal = await started.promise;
    ending.abort();
    await after(4_000);
    expect(signal.aborted).toBe(false);
    await after(27_000);
    expect(signal.aborted).toBe(true);
  });

  it('starts nothing if it has aborted already', async () => {
    await using one = await alone();
    await one.jobs.push(1, { id: 'a' });
    let runs = 0;
    const started = start(one.kv, () => void runs++, { signal: AbortSignal.abort() });
    await after(180_000);
    await started.stop();
    expect([runs, await one.jobs.get('a')]).toMatchObject([0, { state: 'waiting', attempt: 0 }]);
  });

  it.each(['stop', 'a shutdown'])('has no listener left after %s', async (end) => {
    await using one = await alone();
    const { signal } = new AbortController();
    const process = mortalKv(one);
    const started = start(process.kv, () => {}, { signal });
    await after(1_000);
    expect(getEventListeners(signal, 'abort')).toHaveLength(1);
    await (end === 'stop' ? started.stop() : process.stop());
    await after(1_000);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('must be a signal, or nothing starts', async () => {
    await using one = await alone();
    let runs = 0;
    expect(() => start(one.kv, () => void runs++, { signal: new AbortController() })).toThrow('AbortSignal');
    await runAWhile(one);
    expect(runs).toBe(0);
  });
});
