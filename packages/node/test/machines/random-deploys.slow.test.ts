import { defineStateMachine } from '@raft/state-machine';
import { expect, it } from 'vitest';
import { seededRandom } from '../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

/**
 * A release is data. Each command books an id at a price, or rejects it. Its `rules` are the prices and rejected ids from
 * each version on: a careful change adds a rule, and a careless one rewrites the last.
 */
function definitionOf({ version, commands }, isHarmlessEdit = false) {
  const handlerOf =
    ({ rules }) =>
    (state, id, entry) => {
      const { price, rejects, isSilent } = rules.findLast(({ from }) => from <= entry.version);
      if (id % 4 === rejects && !isHarmlessEdit) throw new Error('closed');
      state.booked[id] = price;
      if (isHarmlessEdit) return { price, at: Date.now() };
      return isSilent ? undefined : price;
    };
  const entries = Object.entries(commands);
  const later = Array.from({ length: version - 1 }, (_, i) => i + 2);
  return defineStateMachine({
    initial: { booked: {}, migrated: [] },
    version,
    commands: Object.fromEntries(entries.map(([name, command]) => [name, handlerOf(command)])),
    since: Object.fromEntries(entries.map(([name, { since }]) => [name, since])),
    migrate: Object.fromEntries(later.map((to) => [to, (state) => void state.migrated.push(to)])),
    queries: { all: (state) => state },
  });
}

class Run {
  releases = [];
  /** By member, the release that it runs; undefined while it is down. */
  running = [];
  booked = {};
  lastId = 0;
  steps = [];

  constructor(
    readonly cluster,
    readonly random,
    readonly seen,
  ) {
    this.releases.push({ version: 1, commands: { c0: { since: 1, rules: [this.rule(1)] } } });
  }

  pick(list) {
    return list[Math.floor(this.random() * list.length)];
  }

  rule(from) {
    return { from, price: this.pick([1, 2, 3, 4, 5]), rejects: this.pick([0, 1, 2, 3]), isSilent: this.random() < 0.3 };
  }

  release(kind = this.pick(['add', 'add with since', 'change', 'change', 'change with version', 'migrate'])) {
    const next = structuredClone(this.releases.at(-1));
    const { rules } = this.pick(Object.values(next.commands));
    if (kind !== 'add' && kind !== 'change') next.version++;
    if (kind.startsWith('add')) {
      next.commands[`c${this.releases.length}`] = { since: kind === 'add' ? 1 : next.version, rules: [this.rule(1)] };
    }
    if (kind === 'change') rules.push(this.rule(rules.pop().from));
    if (kind === 'change with version') rules.push(this.rule(next.version));
    this.releases.push(next);
    this.steps.push(`release ${this.releases.length - 1}: ${kind}`);
  }

  get up() {
    return this.cluster.all.filter((i) => this.running[i] !== undefined);
  }

  /** Members cannot agree on a command if they run different code for it under the same version. */
  isAmbiguous(name) {
    const commands = this.up.map((i) => this.running[i].commands[name]).filter(Boolean);
    const version = Math.min(...this.up.map((i) => this.running[i].version));
    return new Set(commands.map(({ rules }) => JSON.stringify(rules.filter(({ from }) => from <= version)))).size > 1;
  }

  async send() {
    for (let count = 0; count < 3 && this.up.length > this.cluster.all.length / 2; count++) {
      const i = this.pick(this.up);
      const name = this.pick(Object.keys(this.running[i].commands));
      const id = ++this.lastId;
      if (this.isAmbiguous(name)) continue;
      const seats = this.cluster.at(i);
      await this.cluster.nodes[i].catchUp();
      try {
        await seats.apply(name, id);
        this.booked[id] = (await seats.read('all')).value.booked[id];
        expect(this.booked[id]).toBeDefined();
      } catch (error) {
        if (error.code !== 'RAFT_COMMAND_REJECTED' && error.code !== 'RAFT_UNSUPPORTED_VERSION') throw error;
        this.seen.add(error.code);
      }
    }
    // Followers learn of the last commit.
    await sleep(40);
  }

  async end(members, how) {
    this.steps.push(`${how} ${members}`);
    for (const i of members) this.running[i] = undefined;
    await Promise.all(members.map((i) => this.cluster[how](i)));
  }

  /** Starts `wanted`, or else the newest release that is not refused. A member that has differed gets a second round. */
  async start(i, wanted) {
    const newestFirst = this.releases.toReversed();
    for (const release of [wanted, ...newestFirst, ...newestFirst]) {
      try {
        await this.cluster.join(i, definitionOf(release));
        this.steps.push(`start ${i} with ${this.releases.indexOf(release)}`);
        this.running[i] = release;
        return;
      } catch (error) {
        if (error.code !== 'RAFT_STATE_MACHINE_FAILED' && error.code !== 'RAFT_UNSUPPORTED_VERSION') throw error;
        this.steps.push(`${i} refuses ${this.releases.indexOf(release)}: ${error.message}`);
        this.seen.add(
          /now (fails|succeeds|gives|leaves)|differs|deploy version|give that version/.exec(error.message)?.[0],
        );
      }
    }
    throw new Error(`no release starts on member ${i}`);
  }

  async deploy(members, how, release = this.releases.at(-1)) {
    await this.end(members, how);
    if (this.random() < 0.5) await this.send();
    await Promise.all(members.map((i) => this.start(i, release)));
  }

  /** Deploys an edit that changes only results, not the state. Neither that start nor the rollback may be rejected. */
  async editHarmlessly(i) {
    this.steps.push(`harmless edit on ${i}`);
    for (const isEdited of [true, false]) {
      await this.cluster.kill(i);
      await this.cluster.join(i, definitionOf(this.running[i], isEdited));
      await this.check();
    }
  }

  async check() {
    await sleep(400);
    for (const i of this.up) {
      const { value } = await this.cluster.at(i).read('all');
      expect(value.booked).toEqual(this.booked);
      // No migration has run twice, and all migrations have run up to the lowest version among the members.
      const least = Math.min(...this.running.map(({ version }) => version));
      expect(value.migrated).toEqual(value.migrated.map((_, at) => at + 2));
      expect(value.migrated.length + 1).toBeGreaterThanOrEqual(least);
    }
  }

  async step() {
    const { all } = this.cluster;
    const how = this.pick(['stop', 'kill']);
    const action = this.pick(['send', 'snapshot', 'release', 'release', 'one', 'all', 'roll', 'roll back']);
    if (action === 'send') await this.send();
    if (action === 'snapshot') await this.cluster.nodes[this.pick(all)].snapshot();
    if (action === 'release') this.release();
    if (action === 'one') await this.deploy([this.pick(all)], how);
    if (action === 'all') await this.deploy(all, how);
    if (action === 'roll') for (const i of all) await this.deploy([i], how);
    if (action === 'roll back') await this.deploy(this.pick([all, [this.pick(all)]]), how, this.pick(this.releases));
    await this.send();
    await sleep(this.pick([400, 1_200]));
    await this.check();
    if (this.random() < 0.25) await this.editHarmlessly(this.pick(all));
  }

  async play(steps) {
    const { all } = this.cluster;
    await Promise.all(all.map((i) => this.start(i, this.releases[0])));
    await sleep(1_200);
    await this.send();
    // A snapshot at version 1, and then a rollout of version 2.
    await Promise.all(this.cluster.nodes.map((node) => node.snapshot()));
    this.release('migrate');
    for (const i of all) await this.deploy([i], this.pick(['stop', 'kill']));
    await sleep(1_200);
    await this.check();
    // A careless change that meets entries in the log, which random steps reach only in some runs.
    await this.send();
    // After a second of rest, a snapshot would cover them.
    await sleep(400);
    this.release('change');
    await this.deploy(all, 'kill');
    await sleep(1_200);
    await this.check();
    for (let count = 0; count < steps; count++) await this.step();
    await this.editHarmlessly(0);
  }
}

const firstSeed = Number(process.env.RAFT_DEPLOY_SEEDS_FROM ?? 1);

it.each([
  [1, 'machines', 12],
  [1, 'stateMachine', 12],
  [3, 'machines', 6],
  [3, 'stateMachine', 6],
])(
  'each random code change deployed to %i member(s) with %s either preserves all acknowledged commands or is rejected',
  async (size, form, seeds) => {
    const seen = new Set();
    for (let seed = firstSeed; seed < firstSeed + Number(process.env.RAFT_DEPLOY_SEEDS ?? rounds(seeds)); seed++) {
      await inVirtualTime(async () => {
        await using cluster = new DeployedCluster(size, form);
        const run = new Run(cluster, seededRandom(seed), seen);
        await run.play(15).catch((cause) => {
          throw new Error(`seed ${seed}:\n${run.steps.join('\n')}\n${cause.message}`, { cause });
        });
      });
    }
    expect([...seen]).toEqual(expect.arrayContaining(['RAFT_COMMAND_REJECTED', expect.stringMatching(/^now /)]));
  },
  3_600_000,
);
