import { json } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import Decimal from 'decimal.js';
import Immutable from 'immutable';
import { DateTime } from 'luxon';
import moment from 'moment';
import { describe, expect, it } from 'vitest';
import { range } from '../../../../tooling/vitest/lists.ts';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

/** For each optional field: how it is made, restored from its JSON, and read. Reading fills the caches of some. */
const fields = {
  due: [
    (n) => DateTime.fromMillis(n * 1e9, { zone: 'utc' }).plus({ days: 14 }),
    (text) => DateTime.fromISO(text, { zone: 'utc' }),
    (due) => due.toFormat('kkkk-WW'),
  ],
  seen: [(n) => moment.utc(n * 1e9).add(1, 'week'), (text) => moment.utc(text), (seen) => seen.isValid()],
  price: [(n) => new Decimal(n).div(7), (text) => new Decimal(text), String],
  stock: [(n, old = Immutable.Map()) => old.set(`k${n % 12}`, n), Immutable.Map, (stock) => stock.hashCode()],
  tags: [
    (n, old = Immutable.Set(range(10))) => (old.has(n % 12) ? old.delete(n % 12) : old.add(n % 12)),
    Immutable.Set,
    (tags) => tags.hashCode(),
  ],
  term: [(n) => Temporal.PlainDate.from('2030-01-01').add({ days: n }), Temporal.PlainDate.from, String],
  note: [(n) => (n % 2 === 0 ? undefined : `note ${n}`), String, String],
  extra: [(n, old) => ({ ...old, [`x${n % 3}`]: n % 2 === 0 ? undefined : n }), Object, String],
};

class Orders {
  orders = {};

  apply({ command: { id, name, n } }) {
    const order = this.orders[id] ?? { note: undefined, id };
    this.orders[id] = { ...order, [name]: fields[name][0](n, order[name]) };
    // Beside the map and in a session, a result with a Temporal value is an error. It must be so in every life.
    return this.orders[id];
  }

  query() {
    for (const order of Object.values(this.orders)) {
      for (const [name, value] of Object.entries(order)) if (value !== undefined) fields[name]?.[2](value);
    }
    return Object.keys(this.orders).length;
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.orders));
  }

  async restore(bytes) {
    this.orders = await json(bytes);
    for (const order of Object.values(this.orders)) {
      for (const [name, value] of Object.entries(order)) order[name] = fields[name]?.[1](value) ?? value;
    }
  }
}

class HashedOrders extends Orders {
  digest() {
    return crc32(JSON.stringify(Object.values(this.orders).map(({ id, note, price, due }) => [id, note, price, due])));
  }
}

/** Restarts members under commands, with the same code. A refused start throws. Returns the logged errors. */
async function live(form, Machine, seed, lives) {
  const random = seededRandom(seed);
  const draw = (below) => drawBelow(random, below);
  const lines = [];
  const options = { clock, random, logger: recordingLogger(lines) };
  const release = { create: () => ({ stateMachine: new Machine() }), client: (node) => node };
  await using cluster = new DeployedCluster(3, form);
  await cluster.joinAll(release, options);
  const resultProblem = (error) => expect(error).toMatchObject({ code: 'RAFT_INVALID_COMMAND', indeterminate: true });
  for (let life = 0, sent = 0; life < lives; life++) {
    for (let left = draw(40); left >= 0; left--) {
      const command = { type: `type${draw(3)}`, id: draw(6), name: Object.keys(fields)[draw(8)], n: draw(1_000) };
      const session = draw(3) === 0 ? { id: `caller${sent++}`, sequence: 1 } : undefined;
      await cluster.at(draw(3)).apply(command, { session }).catch(resultProblem);
      if (draw(10) === 0) await cluster.at(draw(3)).read(null);
      if (draw(30) === 0) await cluster.nodes[draw(3)].snapshot();
    }
    await after([0, 200, 2_500][draw(3)]);
    const member = draw(3);
    await (draw(2) === 0 ? cluster.kill(member) : cluster.stop(member));
    await cluster.join(member, release, options);
  }
  await after(3_000);
  expect(cluster.nodes.map(({ state }) => state)).toEqual(Array(3).fill('running'));
  return lines.filter(({ level }) => level === 'error').map(({ message }) => message);
}

describe.each([
  ['stateMachine', Orders],
  ['stateMachine', HashedOrders],
  ['machines', Orders],
  ['machines', HashedOrders],
])('as %s, the sound class %o is never refused or reported', (form, Machine) => {
  it('in a few lives', async () => {
    expect(await live(form, Machine, 1, 8)).toEqual([]);
  });

  it.each([2, 3, 4])('in many lives with the seed %i', { tags: ['variant'] }, async (seed) => {
    expect(await live(form, Machine, seed, 30)).toEqual([]);
  });
});
