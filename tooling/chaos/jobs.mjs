// The load and the audit for jobs.
import { until } from '../processes/until.mjs';

/** @typedef {import('./node-process.mjs').NodeProcess} NodeProcess */

/** Makes the calls of member-jobs.mjs, and checks what the workers have left in the map. */
export class Jobs {
  counts = { jobs: 0 };
  /** The jobs whose push was acknowledged, and that the cluster must have. @type {string[]} */
  pushed = [];
  /** The jobs whose push was reported as not applied. @type {Set<string>} */
  #rejected = new Set();
  #names = 0;
  #epoch = 0;

  /** @param {import('./plan.mjs').Dice} dice */
  constructor(dice) {
    this.dice = dice;
  }

  /** @param {NodeProcess} node */
  async step(node) {
    const { dice } = this;
    const [name, epoch] = [String(++this.#names), this.#epoch];
    const group = dice.int(2) === 0 ? { group: `g${dice.int(8)}` } : {};
    // A few jobs outlast their claim's TTL, so that faults meet renewals.
    const order = { name, ...group, workMs: dice.int(50) === 0 ? 2_000 : dice.int(30), fails: dice.int(10) === 0 };
    const { value, error } = await node.call('pushJob', [order, dice.int(10) === 0 ? dice.int(500) : 0]);
    if (value === false || error?.indeterminate === false) this.#rejected.add(name);
    else if (value === true && epoch === this.#epoch) this.pushed.push(name);
  }

  /** The cluster is replaced by one that has at least the first `kept` of the pushed jobs. @param {number} kept */
  beginEpoch(kept) {
    this.pushed.length = kept;
    this.#epoch++;
  }

  /** After the load has stopped. Throws unless every job is finished, with its effect applied once, and in order. @param {NodeProcess} node */
  async audit(node) {
    await until('all jobs are finished', async () => (await node.call('countJobs', [])).value === 0);
    const entries = await until(`${node.id} is read`, async () => (await node.call('scan', ['jobs/'], 60_000)).value);
    const [problem] = jobProblems(entries, this.pushed, this.#rejected);
    if (problem !== undefined) throw new Error(problem);
    this.counts.jobs = entries.filter(({ key }) => key.startsWith('jobs/effects/')).length;
  }
}

/**
 * @param {readonly { key: string, value: unknown }[]} entries Those under `jobs/`, in order, when the queue is empty.
 * @param {readonly string[]} pushed
 * @param {ReadonlySet<string>} rejected
 */
export function jobProblems(entries, pushed, rejected) {
  /** @param {string} prefix @returns {[string, unknown][]} */
  const under = (prefix) =>
    entries.flatMap(({ key, value }) => (key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : []));
  const effects = new Map(under('jobs/effects/'));
  const problems = pushed.flatMap((name) => (effects.has(name) ? [] : [`job ${name} was pushed, and is lost`]));
  for (const [name, count] of effects) {
    if (count !== 1) problems.push(`the effect of job ${name} was applied ${count} times`);
    if (rejected.has(name)) problems.push(`the push of job ${name} was reported as not applied, but the job is there`);
  }
  for (const [group, count] of under('jobs/pushed/')) {
    const places = under(`jobs/order/${group}/`).map(([, place]) => place);
    const isInOrder = places.length === count && places.every((place, i) => place === i + 1);
    if (!isInOrder) problems.push(`the ${count} jobs of group ${group} finished in the order ${places}`);
  }
  return problems;
}
