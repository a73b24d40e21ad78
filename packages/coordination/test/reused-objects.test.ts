import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../tooling/vitest/lists.ts';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { campaign, elect, leaderOf } from '../src/index.ts';
import { alone, drain } from './support/queues.ts';

/** Starts a write with one object for each number, without waiting, and then changes the object once more. */
function withOneObject(numbers, write) {
  const row = {};
  const writes = numbers.map((n) => write(Object.assign(row, { n })));
  row.n = 'changed';
  return Promise.all(writes);
}

const rows = times(3, (n) => ({ n }));

describe('a write stores what its argument held at the call', () => {
  it("while the client's session opens, is open, and has expired", async () => {
    await using cluster = await KvCluster.start(['a'], { sessionTtlMs: 1_000 });
    const kv = cluster.kv();
    for (const [prefix, pauseMs] of Object.entries({ opens: 0, open: 0, expired: 2_000 })) {
      await after(pauseMs);
      // A plain write behind one with a TTL takes the session too.
      await withOneObject([0, 1, 2], (row) => kv.set(`${prefix}/${row.n}`, row, row.n < 2 ? { ttlMs: 1e6 } : {}));
      expect((await kv.range({ prefix: `${prefix}/` })).entries.map(({ value }) => value)).toEqual(rows);
    }
  });

  it('in a push, and in the later writes of pushMany', async () => {
    await using one = await alone();
    await withOneObject([0, 1, 2], (row) => one.jobs.push(row));
    expect(await drain(one.jobs, 3)).toEqual(rows);
    const large = 'x'.repeat(300_000);
    await withOneObject([3], (row) => one.jobs.pushMany([large, large, row]));
    expect((await drain(one.jobs, 3))[2]).toEqual({ n: 3 });
  });

  it("in a handler's result", async () => {
    await using one = await alone();
    const ids = await one.jobs.pushMany([0, 1, 2]);
    const row = {};
    const handler = async ({ value: n }) => {
      for (let ticks = 0; ticks < 20 * n; ticks++) await null;
      return Object.assign(row, { n });
    };
    await using _ = one.jobs.work(handler, { concurrency: 3 });
    expect(await Promise.all(ids.map((id) => one.jobs.finished(id)))).toEqual(rows);
  });

  it('in an acknowledgement that waits for the progress', async () => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    const job = await one.jobs.take();
    void job.progress(50);
    await withOneObject([0], (row) => job.ack({ result: row, then: [{ type: 'set', key: 'k', value: row }] }));
    expect([await one.jobs.finished(id), (await one.kv.get('k')).value]).toEqual([rows[0], rows[0]]);
  });

  it('in steps that are sent later', async () => {
    await using one = await alone();
    await one.kv.txn({ then: await withOneObject([0, 1, 2], (row) => one.jobs.pushStep(row)) });
    expect(await drain(one.jobs, 3)).toEqual(rows);
  });

  it('in each round of a campaign', async () => {
    await using one = await alone();
    const [rounds] = await withOneObject([0], (value) => campaign(one.kv, 'e', { value }));
    for (const _ of [1, 2]) {
      await rounds.next();
      expect((await leaderOf(one.kv, 'e')).value).toEqual(rows[0]);
    }
    await rounds.return();
  });

  it("in a candidate's value", async () => {
    await using one = await alone();
    await using _ = (await withOneObject([0], (value) => elect(one.kv, 'e', { value })))[0];
    expect((await leaderOf(one.kv, 'e')).value).toEqual(rows[0]);
  });
});

it('the jobs of a long pushMany share the copy of an object that their values share', async () => {
  await using one = await alone();
  const lines = () => times(20, () => ({ text: 'original' }));
  const template = { lines: lines() };
  const txn = vi.spyOn(one.kv, 'txn');
  const pushed = one.jobs.pushMany(times(2_001, (to) => ({ to, template })));
  template.lines[0].text = 'changed';
  expect(await pushed).toHaveLength(2_001);
  const values = txn.mock.calls.flatMap(([{ then }]) => then.map(({ value }) => value));
  expect(values.map(({ to }) => to)).toEqual(times(2_001, (to) => to));
  expect([...new Set(values.map((value) => value.template))]).toEqual([{ lines: lines() }]);
});

it('the later writes of pushMany store bytes and subclasses of Array as push does', async () => {
  class Path extends Array {
    constructor(...parts) {
      super();
      this.push(...parts);
    }
  }
  class Joined extends Array {
    toJSON() {
      return this.join();
    }
  }
  await using one = await alone();
  const large = 'x'.repeat(300_000);
  const bytes = Buffer.from('ab');
  const pushed = one.jobs.pushMany([large, large, new Path(), Joined.of('a', 'b'), bytes]);
  bytes.fill(0);
  await pushed;
  const [, , path, joined, stored] = await drain(one.jobs, 5);
  expect([path, joined, [...stored]]).toEqual([[], 'a,b', [97, 98]]);
});

it.each([
  [Object.create({ term: 99 }), 'RAFT_TERM_MISMATCH'],
  [Object.create({ signal: AbortSignal.abort(Object.assign(new Error(), { code: 'aborted' })) }), 'aborted'],
])('a copy of the options keeps those that are inherited: %#', async (options, code) => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const step = { type: 'set', key: 'k', value: 1 };
  await expect(cluster.nodes.get('a').session().apply(step, options)).rejects.toMatchObject({ code });
  await kv.txn({ then: [{ ...step, key: 'other' }] });
  await expect(kv.txn({ then: [step] }, options)).rejects.toMatchObject({ code });
  expect(await kv.get('k')).toBeNull();
});

it('a long list stores what a short one does, if values have a toJSON method that is not enumerable', async () => {
  const hiding = (toJSON) => Object.defineProperty({ password: 'x' }, 'toJSON', { value: toJSON });
  const user = hiding(() => ({ name: 'Ada' }));
  const omitted = hiding(() => undefined);
  const keyed = hiding((key) => key);
  const values = [user, { user, omitted, keyed }, [omitted, keyed], { toJSON: 1 }];
  const large = 'x'.repeat(300_000);
  await using one = await alone();
  for (const list of [values, [...values, large, large]]) {
    await one.jobs.pushMany(list);
    expect(await drain(one.jobs, values.length)).toEqual(JSON.parse(JSON.stringify(values)));
  }
});
