import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';
import { Machine } from './machine.js';
import { type Command, Objects, type Value } from './objects.js';

/** Results of entries that are kept. */
const keptResults = 10_000;

interface Result {
  readonly refused: number | null;
  readonly value: Value | boolean;
}

/** A state machine whose every change is a transaction on the disk, its result included. */
export class DurableMachine extends Machine {
  /** The last index that it was told to store, which may be of an entry that `apply` never saw. */
  protected through = 0;
  private readonly results: Map<number, Result>;

  constructor(host: Host, run: SimulatedProcess) {
    super(host, run);
    const { application } = host.disk;
    const before = application instanceof DurableMachine ? application : null;
    this.results = before?.results ?? new Map();
    if (before !== null) {
      this.objects = before.objects;
      this.lastIndex = before.lastIndex;
      this.through = before.through;
      this.chain = before.chain;
      this.time = before.time;
      this.wakeTime = before.wakeTime;
    }
    host.disk.application = this;
  }

  /** What is on the disk now, for the next run on another disk. */
  copy(): DurableMachine {
    const stored = { objects: Objects.parse(this.objects.serialize()), results: new Map(this.results) };
    return Object.assign(Object.create(DurableMachine.prototype) as DurableMachine, this, stored);
  }

  lastApplied(): number {
    return Math.max(this.lastIndex, this.through);
  }

  resultAt(index: number): { readonly value: Value | boolean } | undefined {
    const result = this.results.get(index);
    if (result === undefined || result.refused === null) return result;
    const { CommandRejected } = this.host.world.engine;
    throw new CommandRejected('refused, as asked', result.refused);
  }

  protected override keep(index: number, command: Command, value: Value | boolean): void {
    this.results.set(index, { refused: command.op === 'refuse' ? command.id : null, value });
    this.results.delete(index - keptResults);
  }
}
