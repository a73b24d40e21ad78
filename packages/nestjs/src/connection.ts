import { RaftError, type StopOptions } from '@raft/core';
import type { JsonValue, KvClient } from '@raft/kv';
import { type JoinOptions, joinCluster } from '@raft/node';

/** A `KvClient` with any type of values. */
export type Kv = KvClient<JsonValue | object>;

/** The options of `joinCluster`; or a `kv` that you stop yourself, such as that of `createTestCluster`. */
export type RaftModuleOptions = ((JoinOptions & Pick<StopOptions, 'releaseAfterMs'>) | { readonly kv: Kv }) & {
  /** At shutdown, running jobs get this many milliseconds to finish before Nest closes the providers. Default 10,000. */
  readonly drainMs?: number | undefined;
  /** False: this instance does not run the methods with `@RaftCron`. Default true. */
  readonly cron?: boolean | undefined;
  /** False: this instance does not run the methods with `@RaftWorker`. Default true. */
  readonly workers?: boolean | undefined;
};

interface HandlerSettings {
  readonly drainMs: number;
  readonly cron: boolean;
  readonly workers: boolean;
}

/** One application's place in the cluster. */
export class Connection {
  isShuttingDown = false;

  constructor(
    readonly kv: Kv,
    readonly handlers: HandlerSettings,
    readonly stop: () => Promise<void>,
  ) {}

  static async open(options: RaftModuleOptions): Promise<Connection> {
    const configError = (message: string): RaftError => new RaftError('RAFT_INVALID_CONFIG', `RaftModule ${message}`);
    const { drainMs = 10_000, cron = true, workers = true, ...rest } = options ?? {};
    const checkDuration = (name: string, ms: number): void => {
      if (Number.isInteger(ms) && ms >= 0 && ms < 2 ** 31) return;
      throw configError(`needs a whole number of milliseconds as ${name}`);
    };
    checkDuration('drainMs', drainMs);
    if (typeof cron !== 'boolean' || typeof workers !== 'boolean') {
      throw configError('needs true or false as cron and workers');
    }
    const handlers = { drainMs, cron, workers };
    if ('stateMachine' in rest) throw configError('runs the map. For a state machine of your own, call joinCluster');
    if (!('kv' in rest)) {
      const { releaseAfterMs, ...join } = rest;
      checkDuration('releaseAfterMs', releaseAfterMs ?? 0);
      const { kv, stop } = await joinCluster<JsonValue | object>(join);
      return new Connection(kv, handlers, () => stop(releaseAfterMs === undefined ? {} : { releaseAfterMs }));
    }
    if (typeof rest.kv?.txn !== 'function' || Object.keys(rest).length > 1) {
      throw configError('takes either a KvClient as kv, or the options of joinCluster');
    }
    return new Connection(rest.kv, handlers, async () => {});
  }
}
