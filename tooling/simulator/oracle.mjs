/** @typedef {import('@raft/kv').KvEntry} Entry @typedef {import('@raft/kv').KvEvent} Event */

/** What the log did, found by comparing the whole map before and after each entry. It uses neither the history nor watches. */
export class Oracle {
  /** The entries that changed something. @type {{ index: number, events: Event[], state: readonly Entry[] }[]} */
  steps = [{ index: 0, events: [], state: [] }];
  /** When each key that a wake-up deleted was first gone, in virtual time. @type {Map<string, number>} */
  expiredAt = new Map();
  /** The index of each transfer. @type {Map<unknown, number>} */
  transfers = new Map();
  /** The first revision of a restored or recovered cluster; otherwise -1. */
  restoredIndex = -1;
  /** Is called for each step. @type {(before: readonly Entry[], state: readonly Entry[], index: number) => void} */
  onStep = () => {};
  #last = 0;
  #token = 0;

  /** @param {import('./kv.mjs').World} world @param {Oracle} [lost] That of the cluster which this one is made from. */
  constructor(world, lost) {
    this.world = world;
    if (lost === undefined) return;
    this.#token = lost.#token;
    // The inherited entries are those of the lost cluster, where they were checked.
    this.#last = Number.POSITIVE_INFINITY;
  }

  /** @param {number} index @param {import('@raft/kv').KvStateMachine} map */
  restored(index, map) {
    if (this.restoredIndex === index) return;
    this.restoredIndex = index;
    this.#last = index;
    this.steps = [{ index, events: [], state: map.query({ type: 'range', limit: 10_000 }).entries }];
  }

  /** @param {import('@raft/core').EntryContext} entry @param {boolean} isWake @param {import('@raft/kv').KvStateMachine} map */
  applied({ index }, isWake, map) {
    if (index <= this.#last) return;
    this.#last = index;
    const state = map.query({ type: 'range', limit: 10_000 }).entries;
    const now = new Set(state.map(({ key }) => key));
    /** @type {Event[]} */
    const events = [
      ...state.flatMap(({ key, value, version }) =>
        version === index ? [{ type: /** @type {const} */ ('put'), key, value, version }] : [],
      ),
      ...this.stateAt(index).flatMap(({ key }) =>
        now.has(key) ? [] : [{ type: /** @type {const} */ ('delete'), key, version: index }],
      ),
    ];
    if (events.length === 0) return;
    this.onStep(this.stateAt(index), state, index);
    this.steps.push({ index, events, state });
    for (const { key } of isWake ? events : []) this.expiredAt.set(key, this.world.now);
    for (const event of events) this.#check(event, state);
  }

  /** @param {number} revision */
  stateAt(revision) {
    return this.steps.findLast(({ index }) => index <= revision)?.state ?? [];
  }

  /** @param {number} from @param {number} through @param {string} prefix */
  eventsIn(from, through, prefix) {
    const first = this.steps.findLastIndex(({ index }) => index < from) + 1;
    const steps = this.steps.slice(first).filter(({ index }) => index <= through);
    return steps.flatMap(({ events }) => events.filter(({ key }) => key.startsWith(prefix)));
  }

  /** @param {Event} event @param {readonly Entry[]} state */
  #check({ type, key, value, version }, state) {
    const { world } = this;
    if (type === 'delete') return;
    if (key === 'bank/last') {
      const total = state.reduce(
        (sum, entry) => sum + (entry.key.startsWith('bank/account/') ? Number(entry.value) : 0),
        0,
      );
      if (total !== 0) world.violate('transactions are atomic', `the accounts add up to ${total} at ${version}`);
      if (this.transfers.has(value)) world.violate('no duplicate', `transfer ${value} is applied again at ${version}`);
      this.transfers.set(value, version);
    } else if (key === 'resource') {
      const holder = state.find((entry) => entry.key.startsWith('_coordination/election/'))?.key;
      if (Number(value) < this.#token || !holder?.endsWith(String(value).padStart(16, '0'))) {
        world.violate('fencing', `token ${value} writes at ${version}, after ${this.#token} and while ${holder} holds`);
      }
      this.#token = Number(value);
    }
  }
}
