import { describe, expect, it, vi } from 'vitest';
import { after, clock } from '../support/clock.js';
import { until } from '../support/cluster.js';
import { CheckpointedDatabase, DatabaseCluster } from '../support/database.js';

/** Three members whose migration doubles the total, and fails while that is odd. `trial` runs within each trial. */
async function deployed(trial: (id: string, cluster) => unknown = () => {}) {
  const cluster = await DatabaseCluster.of('abc');
  const seen = { trials: [], errors: [], blockedMs: { a: 0, b: 0, c: 0 } };
  Object.assign(cluster, seen);
  for (const id of cluster.ids) {
    await cluster.node(id).stop();
    cluster.kind = class extends CheckpointedDatabase {
      version = 2;

      onVersionChange({ index }) {
        this.check();
        this.state = { index, total: 2 * this.state.total };
      }

      tryVersionChange(entry) {
        seen.trials.push({ id, ...entry });
        const pending = trial(id, cluster);
        return pending instanceof Promise ? pending.then(() => this.check()) : this.check();
      }

      check() {
        if (this.state.total % 2 === 1) throw new Error('the total is odd');
      }
    };
    const logger = { debug() {}, info() {}, warn() {}, error: (_, message) => seen.errors.push(message) };
    const ownClock = {
      now: () => clock.now() + seen.blockedMs[id],
      wallNow: () => clock.wallNow(),
      setTimer: (callback, ms) => clock.setTimer(callback, ms),
      defer: (callback) => clock.defer(callback),
    };
    await cluster.start(id, { logger, clock: ownClock });
  }
  return cluster as DatabaseCluster & typeof seen;
}

/** Acts as a trial that blocks its member for a second, which is five election timeouts. */
function block(id: string, cluster): void {
  cluster.blockedMs[id] += 1_000;
  cluster.network.isolate(id);
  clock.setTimer(() => cluster.network.heal(), 1_000);
}

const add = async (cluster, amount: number) => (await cluster.leader()).apply({ add: amount });
const totals = (cluster) => Promise.all(cluster.ids.map((id) => cluster.total(id)));

describe('tryVersionChange', () => {
  it.each([
    ['throws', () => {}],
    ['rejects', () => after(50)],
  ])('that %s leaves the old version, until a command has corrected the state', async (_, trial) => {
    await using cluster = await deployed(trial);
    await after(5_000);
    expect(cluster.trials).toEqual([expect.objectContaining({ previousVersion: 1, version: 2 })]);
    expect(cluster.errors).toEqual([expect.stringMatching(/stays at version 1.*version 2 fails: the total is odd/)]);
    await add(cluster, 2);
    await after(2_000);
    expect([await totals(cluster), cluster.trials.length, cluster.errors.length]).toEqual([[9, 9, 9], 2, 1]);
    await add(cluster, 1);
    await after(2_000);
    expect([await totals(cluster), cluster.trials.length]).toEqual([[20, 20, 20], 3]);
  });

  it('that has failed is not repeated while a command waits in the log', async () => {
    await using cluster = await deployed(() => after(2));
    await after(1_000);
    await add(cluster, 2);
    await after(10);
    // The total is even when the pause after the second trial ends, but the waiting command makes it odd again.
    await add(cluster, 1);
    const deliver = cluster.network.deliver.bind(cluster.network);
    const losingAppends = vi
      .spyOn(cluster.network, 'deliver')
      .mockImplementation((from, to, message) =>
        message.type === 'appendRequest' ? null : deliver(from, to, message),
      );
    const waiting = add(cluster, 1);
    await after(80);
    losingAppends.mockRestore();
    await waiting;
    await after(1_000);
    expect(await totals(cluster)).toEqual([11, 11, 11]);
  });

  it("runs for each version, although another member's slow trial of the previous one has just passed", async () => {
    await using cluster = await DatabaseCluster.of('abc');
    const trials = [];
    const migrate = ({ version }) => {
      if (version === 3) throw new Error('a column is missing');
    };
    async function deploy(id: string, version: number) {
      await cluster.node(id).stop();
      cluster.kind = class extends CheckpointedDatabase {
        version = version;
        onVersionChange = migrate;

        async tryVersionChange(entry) {
          trials.push([id, entry.version]);
          await after(500);
          migrate(entry);
        }
      };
      await (await cluster.start(id)).catchUp();
    }
    for (const id of 'ab') await deploy(id, 3);
    // The version rises in two steps, without a restart of a or b in between.
    for (const [id, version] of Object.entries({ a: 2, b: 3 })) {
      const leader = await cluster.leader();
      if (leader.nodeId !== id) await leader.transferLeadership(id);
      await deploy('c', version);
      await after(2_000);
    }
    expect(await totals(cluster)).toEqual([7, 7, 7]);
    expect(trials).toEqual([
      ['a', 2],
      ['b', 3],
    ]);
  });

  it('runs while no entry is applied and no query runs', async () => {
    const calls = [];
    let isTrying = false;
    await using cluster = await deployed(async () => {
      isTrying = true;
      await after(80);
      isTrying = false;
    });
    await until(() => cluster.errors.length > 0);
    const leader = await cluster.leader();
    const database = cluster.database(cluster.trials[0].id);
    for (const method of ['apply', 'query']) {
      const call = database[method].bind(database);
      database[method] = async (argument) => {
        calls.push(isTrying);
        await after(30);
        calls.push(isTrying);
        return call(argument);
      };
    }
    await leader.apply({ add: 2 });
    while (!isTrying) await Promise.race([leader.read('total'), after(10)]);
    await Promise.all([leader.read('total'), leader.apply({ add: 2 })]);
    expect(new Set(calls)).toEqual(new Set([false]));
  });

  it('does not keep the version from rising while a wake-up is always due', async () => {
    await using cluster = await deployed();
    await until(() => cluster.errors.length > 0);
    let wakeUps = 0;
    for (const id of cluster.ids) {
      Object.assign(cluster.database(id), { nextWakeTime: () => wakeUps / 1e6, onWake: () => void wakeUps++ });
    }
    await add(cluster, 2);
    await after(100);
    // More than one for each heartbeat, although the trials between them fail.
    expect(wakeUps / 3).toBeGreaterThan(20);
    await add(cluster, 1);
    await after(100);
    expect(await totals(cluster)).toEqual([20, 20, 20]);
  });

  it('that passes while a member goes down is repeated when that member returns much later', async () => {
    await using cluster = await deployed((_, { trials }) => trials.length === 2 && after(250));
    await until(() => cluster.errors.length > 0);
    const follower = await cluster.follower();
    await add(cluster, 1);
    await until(() => cluster.trials.length === 2);
    await follower.stop();
    await after(500);
    // The migration would now stop every member.
    await add(cluster, 1);
    await after(8_000);
    await cluster.start(follower.nodeId);
    await after(1_000);
    expect([await totals(cluster), cluster.trials.length]).toEqual([[9, 9, 9], 3]);
  });

  it('that blocks and throws is forgotten once its member has restarted with corrected code', async () => {
    await using cluster = await deployed((id, blocked) => blocked.trials.length === 1 && block(id, blocked));
    await until(() => cluster.errors.filter((message) => message.includes('the total is odd')).length === 2);
    for (const id of cluster.ids) cluster.database(id).check = () => {};
    cluster.kind.prototype.check = () => {};
    await cluster.node(cluster.trials[0].id).stop();
    await cluster.start(cluster.trials[0].id);
    await until(() => cluster.trials.length === 2, { withinMs: 5_000 });
    await after(100);
    expect(await totals(cluster)).toEqual([14, 14, 14]);
  });

  it('that blocks and passes deposes one leader, whose successor migrates without a trial', async () => {
    await using cluster = await deployed((id, blocked) => blocked.trials.length > 1 && block(id, blocked));
    await until(() => cluster.errors.length > 0);
    const { term } = cluster.trials[0];
    await add(cluster, 1);
    await after(5_000);
    expect([await totals(cluster), cluster.trials.length]).toEqual([[16, 16, 16], 2]);
    expect((await cluster.leader()).stats().term).toBe(term + 1);
  });

  it('that blocks and throws is repeated only after a command and 20 times its duration, by whoever leads', async () => {
    await using cluster = await deployed(block);
    await after(25_000);
    expect(cluster.trials).toHaveLength(1);
    // The deposed leader and its successor.
    expect(cluster.errors.filter((message) => message.includes('the total is odd'))).toHaveLength(2);
    await add(cluster, 2);
    await after(3_000);
    await add(cluster, 1);
    await after(15_000);
    expect(cluster.trials).toHaveLength(2);
    await after(10_000);
    expect([await totals(cluster), cluster.trials.length]).toEqual([[20, 20, 20], 3]);
  });
});
