import { encodeExactly } from '@raft/base/internal';
import * as engine from '@raft/core';
import { jsonCodec } from '@raft/core';
import type { Application } from '../simulator/model.js';
import { runSeed } from '../simulator/run-seed.js';
import { CheckedMachine, type TaggedCommand } from './machine.js';
import { withRecordedSteps } from './recorded-steps.js';
import { atLatestEdition, type StateMachineSubject } from './subject.js';
import { SubjectWorkload } from './workload.js';

export interface SimulateOptions<C, R, Q, A> {
  /** Makes a new, empty instance. */
  stateMachine(): engine.StateMachine<C, R, Q, A>;
  /**
   * Makes an instance of the code that is deployed now. The nodes then start with it, and are upgraded to `stateMachine` and
   * rolled back one at a time. Both must answer the workload's queries.
   */
  previous?(): engine.StateMachine<C, R, Q, A>;
  readonly workload: {
    /** Generates a command; `random` is uniform in [0, 1). */
    command(random: () => number): C;
    /** Queries whose results together distinguish any two different states. */
    readonly queries: readonly Q[];
  };
  /** How many different runs. */
  readonly seeds: number;
  /** The first seed. Default 1. */
  readonly from?: number;
  /** Virtual milliseconds per run. A run usually takes under a second of real time. Default 60 000. */
  readonly durationMs?: number;
  /** How commands become bytes. Default: JSON. */
  readonly codec?: engine.Codec<C>;
}

export interface SimulatedFailure {
  readonly seed: number;
  /** The violated invariant: `state machine safety`, `snapshot and restore`, `linearizable`, … */
  readonly invariant: string;
  readonly message: string;
  /** The last lines of the trace, one per message, write and role change. Empty if the failure is not reproducible. */
  readonly trace: readonly string[];
}

export interface SimulateResult {
  readonly seeds: number;
  readonly failures: readonly SimulatedFailure[];
  /** Commands applied, snapshots installed and crashes over all runs: a run without them proves little. */
  readonly applies: number;
  readonly snapshotInstalls: number;
  readonly crashes: number;
}

const traceLines = 40;

/** These test the engine, not a state machine. */
const without = ['damage', 'rot', 'wipes', 'old-copies', 'backups', 'recoveries', 'restores', 'timers'];

/**
 * Runs clusters with *your* state machine on a virtual clock, network and disk, with crashes, partitions and snapshots.
 * Compares the nodes with each other (non-determinism), before and after each snapshot, and finally with a fault-free
 * replay (lost or duplicated updates). The same seed gives the same run.
 *
 * A definition's timers run. Its steps and conditions are compared between the nodes, but there is no map to run or reject them.
 *
 * Your state machine must not wait for real timers or I/O, which do not advance in virtual time.
 */
export async function simulate<C, R, Q, A>(options: SimulateOptions<C, R, Q, A>): Promise<SimulateResult> {
  const { stateMachine, previous, workload, seeds, from = 1, durationMs = 60_000, codec = jsonCodec<C>() } = options;
  const prepared = (create: typeof stateMachine): typeof stateMachine => withRecordedSteps(atLatestEdition(create));
  const subject: StateMachineSubject<C, R, Q, A> = { create: prepared(stateMachine), ...workload, codec };
  const older = previous === undefined ? subject : { ...subject, create: prepared(previous) };
  const deploys = previous === undefined ? { without: [...without, 'deploys'] } : { without, with: ['deploys'] };
  const plan = { safetyMs: durationMs, ...deploys, tuning: { snapshotThreshold: 25, trailingLogs: 10 } };
  const encode = (command: C): string => Buffer.from(encodeExactly(command, codec)).toString('base64');
  const decode = ({ data }: TaggedCommand): C => codec.decode(Buffer.from(data, 'base64'));
  const application = (): Application => {
    let clients: SubjectWorkload<C, R, Q, A>;
    return {
      workload: (world) => {
        clients = new SubjectWorkload(world, subject, encode);
        return clients;
      },
      snapshotsMayDiffer: true,
      machine: (host, run) =>
        new CheckedMachine(host, run, run.applicationVersion > 1 ? subject : older, decode, () => clients),
    };
  };
  const failures: SimulatedFailure[] = [];
  const totals = { applies: 0, snapshotInstalls: 0, crashes: 0 };
  for (let seed = from; seed < from + seeds; seed++) {
    const run = { engine, plan };
    const { violation, coverage } = await runSeed(seed, { ...run, application: application() });
    for (const name of ['applies', 'snapshotInstalls', 'crashes'] as const) totals[name] += coverage[name];
    if (violation === null) continue;
    const again = await runSeed(seed, { ...run, application: application(), trace: true });
    const { invariant, message } = again.violation ?? violation;
    const isOther =
      'the same seed did not fail a second time: the state machine depends on something besides its commands';
    failures.push({
      seed,
      invariant,
      message: again.violation === null ? `${message}; ${isOther}` : message,
      trace: again.violation === null ? [] : again.trace.slice(-traceLines),
    });
  }
  return { seeds, failures, ...totals };
}
