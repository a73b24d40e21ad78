import { clusterError } from './process.mjs';

/** @typedef {import('./process.mjs').Process} Process @typedef {{ index: number }} Acknowledged */

/** Clients that send many commands without waiting. Those that are acknowledged must have been applied in the order of the calls. */
export class Pipelines {
  #count = 0;

  /** @param {import('./kv.mjs').World} world @param {() => Process | null} follower */
  constructor(world, follower) {
    this.world = world;
    this.follower = follower;
    this.rng = world.rng.stream('pipelines');
  }

  /** @param {Process} process */
  async run(process) {
    const { rng, world } = this;
    await process.sleep(0);
    const id = `pipeline-${world.epoch}-${++this.#count}`;
    const kind = rng.pick(/** @type {const} */ (['set', 'txn', 'remote']));
    const values = Array.from({ length: rng.int(2, 12) }, (_, i) => i);
    const outcomes = await (kind === 'remote' ? this.#remote(process, id, values) : this.#local(process, kind, values));
    const indexes = outcomes.flatMap((outcome) => outcome?.index ?? []);
    if (process.run.dead || indexes.every((index, i) => index > (indexes[i - 1] ?? 0))) return;
    world.violate('one client keeps its order', `the ${kind} commands of ${id} were applied at ${indexes.join(', ')}`);
  }

  /** @param {Process} process @param {'set' | 'txn'} kind @param {number[]} values */
  async #local(process, kind, values) {
    const options = { timeoutMs: 8_000 };
    /** @type {Promise<Acknowledged | null>[]} */
    const calls = [];
    for (const value of values) {
      const call =
        kind === 'set'
          ? process.kv.set('order', value, options)
          : process.kv.txn({ then: [{ type: 'set', key: 'order', value }] }, options);
      calls.push(call.catch(failed));
      if (this.rng.chance(0.5)) await process.sleep(this.rng.scaled(0.1, 100));
    }
    return Promise.all(calls);
  }

  /**
   * Makes the calls that the server of the client protocol makes for `@raft/client`, which sends all unanswered commands again,
   * possibly through another node.
   * @param {Process} first @param {string} id @param {number[]} values
   */
  async #remote(first, id, values) {
    /** @type {(Acknowledged | null)[]} */
    const outcomes = values.map(() => null);
    for (let attempt = 0, process = first; attempt < 3 && process.isRunning; attempt++) {
      // A step of the simulator runs on one host.
      await process.sleep(this.rng.scaled(0.1, 100));
      const { node } = process;
      const options = { term: node.term, timeoutMs: this.rng.scaled(50, 3_000) };
      await Promise.all(
        values.map(async (value) => {
          const session = { id, sequence: value + 1, acknowledged: 0, inOrder: true };
          outcomes[value] ??= await node
            .apply({ type: 'set', key: 'order', value }, { ...options, session })
            .catch(failed);
        }),
      );
      process = this.follower() ?? process;
    }
    return outcomes;
  }
}

/** @param {unknown} error */
function failed(error) {
  clusterError(error);
  return null;
}
