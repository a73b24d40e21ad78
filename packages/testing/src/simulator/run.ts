import type { Clock, PeerAddress, RaftNode, StateMachine } from '@raft/core';

/** The state machine of one run of a node, and what the invariants need to know of it. */
export interface SimulatedMachine extends StateMachine {
  /** The last entry applied or restored, and a hash of all that was applied up to it. */
  readonly lastIndex: number;
  readonly chain: number;
  /** The whole state; equal for equal states. */
  state(): string;
}

/**
 * One boot of a node, from start to crash or stop. The node object of an ended run may still be executing, but its
 * actions have no effect on the world.
 */
export class SimulatedProcess {
  dead = false;
  state: 'starting' | 'running' | 'stopping' | 'stopped' | 'failed' = 'starting';
  node!: RaftNode;
  clock!: Clock & { readonly armed: number };
  machine!: SimulatedMachine;
  /** The virtual time of its start, and its options `peers` and `join`. */
  startedAt = 0;
  peers: readonly PeerAddress[] = [];
  join: readonly string[] = [];
  /** The host's application version at the start. */
  applicationVersion = 1;
  /** The factor by which its timing options were last changed. */
  timingFactor = 1;
  /** Operations of its storage that the disk has not completed. */
  operations = 0;
  /** When each command that this machine had appended as the leader was applied. */
  readonly appliedOwn = new Map<number, number>();
  /** The indexes of the snapshots that backups have read. */
  readonly exported = new Set<number>();
  /** Its state machine has opened an empty database instead of the one that its checkpoint needs. */
  hasWrongPath?: boolean;
  /** Why this run may fail by itself: a fault was injected into it. */
  excused: string | null = null;

  constructor(
    /** Runs of a host are numbered from 1; 0 is an offline tool, which has no node. */
    readonly number: number,
    /** The disk had data at the start. */
    readonly recovers: boolean,
  ) {}

  excuse(reason: string): void {
    this.excused ??= reason;
  }
}
