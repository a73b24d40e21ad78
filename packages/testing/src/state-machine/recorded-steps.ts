import type { MapWrites } from '@raft/base/internal';
import type { StateMachine } from '@raft/core';
import { canonical } from '../linearizability/canonical.js';
import { hashOf } from './answers.js';

/** Stands in for the map. It accepts every step and condition, and keeps only their hash, by which instances are compared. */
class RecordedSteps implements MapWrites {
  checksum = 0;
  readonly load = 0;

  add(step: unknown): void {
    this.checksum = hashOf(`${this.checksum} ${canonical(step)}`);
  }

  readonly require = this.add;
  check(): void {}
  commit(): void {}
}

/** Makes instances that may have steps. Without a map, a definition would reject every command that has one. */
export function withRecordedSteps<M extends Pick<StateMachine<never>, 'raftHooks'>>(create: () => M): () => M {
  return () => {
    const machine = create();
    machine.raftHooks?.useMap?.(() => new RecordedSteps());
    return machine;
  };
}
