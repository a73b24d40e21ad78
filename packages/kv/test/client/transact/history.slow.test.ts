import { expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../../tooling/vitest/kv-cluster.ts';
import { drawBelow, seededRandom } from '../../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { Snapshot } from '../../../src/client/transact/snapshot.ts';

/** A function reads some keys and pages, and writes other keys, so write skew and phantoms are the usual case. */
function drawProgram(random) {
  const key = () => `k/${'ab'[drawBelow(random, 2)]}${drawBelow(random, 5)}`;
  const kinds = [
    () => ({ get: key() }),
    () => ({ range: { prefix: key().slice(0, 3) } }),
    () => ({ range: { prefix: 'k/', start: key(), limit: 2, reverse: random() < 0.5 } }),
    () => ({ set: key() }),
    () => ({ remove: key() }),
  ];
  return Array.from({ length: 1 + drawBelow(random, 4) }, () => kinds[drawBelow(random, kinds.length)]());
}

const writes = (program) => program.some((step) => 'set' in step || 'remove' in step);

/** Runs a program on a `tx` or on the model, and returns what it has read. */
async function perform(program, id, tx, pause) {
  const seen = [];
  for (const { get, range, set, remove } of program) {
    if (get) seen.push((await tx.get(get))?.value);
    if (range) {
      seen.push(
        await tx.range(range).then(({ entries, next }) => [entries.map(({ key, value }) => [key, value]), next]),
      );
    }
    if (set) tx.set(set, id);
    if (remove) tx.delete(remove);
    await pause?.();
  }
  return JSON.stringify(seen);
}

function modelOf(state) {
  return {
    get: async (key) => ({ value: state.get(key) }),
    set: (key, value) => state.set(key, value),
    delete: (key) => state.delete(key),
    async range({ prefix, start = '', limit = 100, reverse }) {
      const keys = [...state.keys()].filter((key) => key.startsWith(prefix) && key >= start).sort();
      const page = (reverse ? keys.reverse() : keys).slice(0, limit);
      return {
        entries: page.map((key) => ({ key, value: state.get(key) })),
        next: keys.length > limit ? page.at(-1) : null,
      };
    },
  };
}

/** Runs concurrent callers while leaders crash. A commit also appends its id, which gives the order of the commits. */
async function historyOf(seed) {
  const random = seededRandom(seed);
  await using cluster = await KvCluster.start();
  const calls = [];
  let moment = 0;
  async function caller(id) {
    for (let count = 0; count < 25; count++) {
      const call = { id: calls.length, program: drawProgram(random), began: ++moment, ended: Number.POSITIVE_INFINITY };
      calls.push(call);
      const work = async (tx) => {
        call.seen = await perform(call.program, call.id, tx, () => after(drawBelow(random, 20)));
        if (writes(call.program)) tx.add({ type: 'append', prefix: 'order/', value: call.id });
      };
      try {
        await cluster.kv(id).transact(work, { timeoutMs: 3_000 });
        Object.assign(call, { outcome: 'done', ended: ++moment });
      } catch (error) {
        if (error.code === undefined) throw error;
        call.outcome = error.indeterminate ? 'unknown' : 'failed';
        await after(100);
      }
    }
  }
  async function crashes() {
    for (let count = 0; count < 2; count++) {
      await after(300 + drawBelow(random, 300));
      const { leader = 'a' } = cluster;
      await cluster.crash(leader);
      await after(500);
      await cluster.start(leader);
    }
  }
  await Promise.all([crashes(), ...[...'aabbcc'].map(caller)]);
  await after(2_000);
  const { entries } = await cluster.kv().range({ prefix: 'order/', limit: 1_000 });
  return { calls, commits: entries.map(({ value }) => calls[value]) };
}

/** Returns what keeps the history from being strictly serializable, or undefined. */
async function violationOf({ calls, commits }) {
  if (new Set(commits).size < commits.length) return 'a function has committed twice';
  const states = [new Map()];
  for (const [at, call] of commits.entries()) {
    states.push(new Map(states[at]));
    if (call.outcome === 'failed') return `${call.id} has failed, but committed`;
    if ((await perform(call.program, call.id, modelOf(states[at + 1]))) !== call.seen) {
      return `${call.id} has read another state`;
    }
    if (commits.slice(at + 1).some(({ ended }) => ended < call.began)) {
      return `${call.id} is ordered before an earlier call`;
    }
  }
  // A function without writes must have read a state between its start and its end, and no older one than those before it.
  const placed = commits.map((call, at) => ({ ended: call.ended, at: at + 1 }));
  for (const call of calls.filter(({ outcome }) => outcome === 'done')) {
    if (writes(call.program)) {
      if (!commits.includes(call)) return `${call.id} is lost`;
      continue;
    }
    let at = Math.max(0, ...placed.filter(({ ended }) => ended < call.began).map((one) => one.at));
    const last = [...commits, { began: Number.POSITIVE_INFINITY }].findIndex(({ began }) => began > call.ended);
    while (at <= last && (await perform(call.program, call.id, modelOf(states[at]))) !== call.seen) at++;
    if (at > last) return `${call.id} has read no state of its time`;
    placed.push({ ended: call.ended, at });
  }
}

const first = Number(process.env.RAFT_TRANSACT_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: Number(process.env.RAFT_TRANSACT_SEEDS ?? rounds(6)) }, (_, i) => first + i);

it.each(seeds)('concurrent functions are strictly serializable across failovers (seed %i)', async (seed) => {
  const history = await historyOf(seed);
  expect(history.commits.length).toBeGreaterThan(50);
  expect(await violationOf(history)).toBeUndefined();
});

it.each([
  ['ranges', (snapshot) => [...snapshot.versions].map(([key, version]) => ({ key, version }))],
  ['keys', (snapshot) => [...snapshot.counts.values()]],
])('concurrent transactions are not strictly serializable without the check of %s', async (_, conditions) => {
  using _unchecked = vi.spyOn(Snapshot.prototype, 'conditions', 'get').mockImplementation(function () {
    return conditions(this);
  });
  expect(await violationOf(await historyOf(1))).toMatch('has read another state');
});
