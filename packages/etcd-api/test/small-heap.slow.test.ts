import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../../tooling/processes/cluster.mjs';
import { times } from '../../../tooling/vitest/lists.ts';
import { seededRandom } from '../../../tooling/vitest/random.ts';
import { junk, storms, text } from './small-heap/storms.ts';

const seed = Number(process.env.HEAP_SEED ?? 1);
/** Each round has two kinds of requests at once. Fourteen rounds have every kind. */
const rounds = Number(process.env.HEAP_ROUNDS ?? 14);

/** A request is answered, or refused with an error that says why. The client of a watch ends it with its own timeout, code 23. */
const expected =
  /^(answered|disconnected|23|gRPC (3|8|11|14)|RAFT_(OVERLOADED|(ELECTION_)?TIMEOUT|NO_LEADER|LEADERSHIP_LOST|LIMIT_EXCEEDED|QUOTA_EXCEEDED|COMPACTED|COMMAND_REJECTED|SESSION_EXPIRED))$/;

const random = seededRandom(seed);

const shuffled = () =>
  Object.keys(storms)
    .map((name) => [random(), name])
    .sort(([a], [b]) => a - b)
    .map(([, name]) => name);
const names = times(Math.ceil(rounds / 14), shuffled).flat();
const plans = times(rounds, (i) => ({
  kinds: names.slice(2 * i, 2 * i + 2),
  name: `round ${i + 1}`,
  share: 0.5 + random() / 2,
  reads: random() < 0.6,
  member: Number(random() < 0.5),
}));

let cluster;
let kv;

beforeAll(async () => {
  cluster = await Cluster.start(new URL('./small-heap/member.mjs', import.meta.url), {
    size: 2,
    execArgv: ['--max-old-space-size=256'],
  });
  const remote = await connect({
    endpoints: cluster.places.map(({ adminPort }) => `127.0.0.1:${adminPort}`),
    token: 'write-token',
    pingTimeoutMs: 60_000,
  });
  kv = new KvClient(remote);
  for (let i = 0; i < 100; i++) {
    await kv.txn({ then: times(1_000, (j) => ({ type: 'set', key: `small/${i}/${j}`, value: j })) });
  }
  for (let i = 0; i < 12; i++) await kv.set(`large/${i}`, text);
  await kv.set('junk', junk);
  await kv.set('bytes', Buffer.alloc(900_000, 0xfe));
  return () => remote.close();
}, 300_000);

afterAll(() => cluster?.stop());

it.each(plans)(
  'a member with a heap of 256 MB answers or refuses $name, and stays a member',
  { timeout: 300_000 },
  async (plan) => {
    const results = await Promise.all(
      plan.kinds.map((kind) => storms[kind](cluster.places[plan.member], plan.share, plan.reads)),
    );
    const reports = await Promise.all(cluster.ids.map((id) => cluster.member(id).call('report')));
    const counts = results.map((all) =>
      Object.fromEntries([...new Set(all)].map((one) => [one, all.filter((other) => other === one).length])),
    );
    if (process.env.HEAP_SEED !== undefined) process.stdout.write(`${JSON.stringify({ ...plan, counts, reports })}\n`);
    expect(results.flat().filter((outcome) => !expected.test(outcome))).toEqual([]);
    expect(reports).toMatchObject([{ state: 'running' }, { state: 'running' }]);
    // Both members are needed for it.
    await kv.deleteRange({ prefix: 'fill/' }, { timeoutMs: 200_000 });
  },
);
