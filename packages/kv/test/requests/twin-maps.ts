import { CommandRejected } from '@raft/core';
import { KvStateMachine } from '../../src/index.ts';
import { commandsFor, queue, queueQueriesFor, step } from './valid-requests.ts';

/**
 * A map without a node, and from `fork` on also a copy that was restored from its snapshot. Both get the same entries.
 * A method throws if either throws anything but a rejection, which would stop a member, or if they differ.
 */
export class TwinMaps {
  machines = [new KvStateMachine()];
  index = 0;
  time = 1_000;
  /** What the valid commands refer to. */
  ids = { lease: '1', id: '0'.repeat(16), token: 1 };

  constructor(readonly version = new KvStateMachine().version) {
    this.machines[0].onVersionChange({ ...this.nextEntry(), previousVersion: 1 });
    this.ids.lease = this.apply({ type: 'grant', ttlMs: 3_000 }).id;
    const { set, addUser, addRole, grantRole, addToken, permit } = commandsFor(this.ids);
    for (const command of [set, addUser, addRole, grantRole, addToken, permit]) this.apply(command);
    this.claim();
  }

  apply(command) {
    const entry = this.nextEntry();
    const text = JSON.stringify(command) ?? 'null';
    return this.onBoth((machine) => machine.apply({ ...entry, command: JSON.parse(text) }));
  }

  claim(): void {
    this.apply(step({ ...queue, type: 'push', value: 1 }));
    const { results } = this.apply(step({ ...queue, action: 'claim', count: 2, ttlMs: 1_000, worker: 'w' }));
    Object.assign(this.ids, { id: results?.[0].jobs[0]?.id ?? this.ids.id, token: this.index });
  }

  pass(ms: number): void {
    this.time += ms;
    for (let wakes = 0; this.machines[0].nextWakeTime() <= this.time; wakes++) {
      // Version 3 never acts on a hand-written `retention` that is due. A node repeats such a wake-up once per heartbeat.
      if (wakes === 50 && this.version === 3) return;
      if (wakes === 50) throw new Error('the map asks for wake-ups without end');
      const entry = this.nextEntry();
      this.onBoth((machine) => machine.onWake(entry));
    }
  }

  async fork(): Promise<void> {
    const copy = Object.assign(new KvStateMachine(), { version: this.version });
    await copy.restore(this.machines[0].snapshot(), { index: this.index, version: this.version });
    this.machines[1] = copy;
  }

  read(): void {
    this.onBoth((machine) => machine.raftHooks.metrics(1.8e12 + this.time));
    if (this.version < 4) return;
    for (const query of queueQueriesFor(this.ids)) this.onBoth((machine) => machine.query(query));
  }

  /** Lets jobs fail, stall and complete, and leases and results expire. */
  async goOn(): Promise<void> {
    await this.fork();
    this.read();
    this.apply(commandsFor(this.ids).rate);
    this.pass(2_000);
    for (const action of ['fail', 'ack']) {
      this.claim();
      this.apply(step({ ...queue, action, id: this.ids.id, token: this.ids.token }));
      this.pass(action === 'ack' ? 2e13 : 2_000);
    }
  }

  private onBoth(action) {
    const outcomes = this.machines.map((machine) => {
      try {
        return action(machine);
      } catch (error) {
        if (error instanceof CommandRejected) return { rejected: error.message };
        throw error;
      }
    });
    const [original, copy = original] = this.machines.map((machine, i) =>
      JSON.stringify([outcomes[i], machine.digest(), machine.nextWakeTime(), machine.quotaUsage().bytes]),
    );
    if (copy !== original) throw new Error(`the restored copy gives ${copy}, and the original ${original}`);
    return outcomes[0];
  }

  private nextEntry() {
    return {
      index: ++this.index,
      term: 1,
      clusterTime: this.time,
      wallTime: 1.8e12 + this.time,
      version: this.version,
    };
  }
}
