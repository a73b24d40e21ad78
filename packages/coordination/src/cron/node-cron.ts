// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.
import { invalidArgument } from '@raft/base/helpers';
import { type Kv, prefixOf, thisProcess } from '../keys.js';
import { checkKv } from '../options.js';
import { rules } from '../rules.js';

/** The shape of node-cron's `RunCoordinator`. */
export interface NodeCronCoordinator {
  shouldRun(key: string, ttlMs: number): Promise<boolean>;
}

/** A claim outlasts the run, so that an instance whose clock is behind does not run the tick again. */
const minClaimMs = 3_600_000;

/** For node-cron's `setRunCoordinator`: each tick of a `distributed` task runs on one instance. */
export function nodeCronCoordinator(kv: Kv): NodeCronCoordinator {
  checkKv(kv);
  rules.nodeCronCoordinator.check(arguments[1], arguments[2]);
  return {
    async shouldRun(key, ttlMs) {
      if (typeof ttlMs !== 'number' && Number.isNaN(Number(ttlMs ?? 0))) {
        throw invalidArgument('shouldRun takes a key and a number of milliseconds');
      }
      const options = { ttlMs: ttlMs > minClaimMs ? Math.ceil(ttlMs) : minClaimMs };
      return (await kv.cas(`${prefixOf('node-cron', key)}claim`, { version: 0 }, thisProcess(), options)).ok;
    },
  };
}
