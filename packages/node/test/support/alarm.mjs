import { json } from 'node:stream/consumers';

/** Rings for each command after a delay. Its query and its watch give the names that have rung. */
export default class Alarm {
  #state = { pending: [], rung: [] };
  #watchers = new Set();

  validate(command) {
    return typeof command.name === 'string';
  }

  apply({ command: { name, afterMs }, clusterTime }) {
    return this.#state.pending.push({ name, at: clusterTime + afterMs });
  }

  nextWakeTime() {
    return this.#state.pending[0]?.at;
  }

  onWake({ index }) {
    this.#state.rung.push({ name: this.#state.pending.shift().name, index });
    for (const notify of this.#watchers) notify();
  }

  query() {
    return this.#state.rung.map(({ name }) => name);
  }

  openWatch(_query, { notify }) {
    let taken = 0;
    const take = () => {
      const events = this.query().slice(taken);
      taken += events.length;
      return { events };
    };
    this.#watchers.add(notify);
    return { take, close: () => this.#watchers.delete(notify) };
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.#state));
  }

  async restore(snapshot) {
    this.#state = await json(snapshot);
  }
}
