import { setTimeout } from 'node:timers/promises';
import { isIndeterminate, isRetryable, RaftError } from '@raft/core';
import type { KvLeaseStatus } from '@raft/kv';
import type { Command } from 'commander';
import { wholeMilliseconds } from '../arguments.js';
import { checkLease, keys, type MapUse, noSuchLease, untilInterrupted, withMap } from '../map.js';
import type { Shell } from '../shell.js';

const seconds = (ms: number): string => `${Math.round(ms) / 1_000}s`;
/** Renewals of a long lease are no further apart than this, which a timer can also hold. */
const longestPauseMs = 3_600_000;

async function statusOf({ kv, call }: MapUse, id: string): Promise<KvLeaseStatus> {
  const status = await kv.timeToLive(id, call);
  if (status === null) throw noSuchLease(id);
  return status;
}

async function grant({ kv, call, invocation, isDryWrite }: MapUse, ttlMs: number): Promise<undefined> {
  if (await isDryWrite(`grant a lease of ${seconds(ttlMs)}`)) return;
  const { id } = await kv.grant({ ttlMs, ...call });
  invocation.print.one('lease', { id, ttlMs }, id);
}

async function keepAlive(use: MapUse, id: string, once: boolean): Promise<undefined> {
  const { kv, call, invocation } = use;
  if (await use.isDryWrite(`renew lease ${id}`, () => checkLease(use, id))) return;
  const { ttlMs } = await statusOf(use, id);
  await kv.keepAlive(id, call);
  invocation.print.one('lease', { id, ttlMs }, `renewed for ${seconds(ttlMs)}${once ? '' : '; renewing until Ctrl-C'}`);
  if (once) return;
  return untilInterrupted(invocation.io, async () => {
    for (;;) {
      await setTimeout(Math.min(ttlMs / 4, longestPauseMs), undefined, call);
      await kv.keepAlive(id, call).catch((error: unknown) => {
        // A lease does not age while there is no leader, so it may still exist.
        if (call.signal.aborted || !(isRetryable(error) || isIndeterminate(error))) throw error;
        invocation.io.noteLine(`not renewed, trying again: ${RaftError.from(error).message}`);
      });
    }
  });
}

async function revoke({ kv, call, invocation, isDryWrite }: MapUse, id: string): Promise<undefined> {
  if (await isDryWrite(`revoke lease ${id}, and delete its keys`)) return;
  const { existed, deleted } = await kv.revoke(id, call);
  const text = existed ? `revoked, and deleted ${keys(deleted)}` : `there is no lease ${id}; nothing was changed`;
  invocation.print.one('revoked', { id, existed, deleted }, text);
}

async function ttl(use: MapUse, id: string): Promise<undefined> {
  const status = await statusOf(use, id);
  const text = `${seconds(status.remainingMs)} of ${seconds(status.ttlMs)} left, ${keys(status.keys)}`;
  use.invocation.print.one('lease', status, text);
}

async function list({ kv, call, invocation }: MapUse): Promise<undefined> {
  const leases = await Array.fromAsync(kv.leases(call));
  invocation.print.rows('leases', leases, {
    columns: { id: ({ id }) => id, ttl: ({ ttlMs }) => seconds(ttlMs), keys: (lease) => lease.keys },
  });
}

/** Commands for the leases of the replicated map. */
export function addLeaseCommands(program: Command, { io, act }: Shell): void {
  const lease = program.command('lease').description('manage leases, with which keys expire');
  lease
    .command('grant')
    .argument('<ttl>', 'a duration such as 30s', wholeMilliseconds)
    .description('create a lease, and print its id')
    .action(act((ttlMs: number, _, command: Command) => withMap(command, io, (use) => grant(use, ttlMs))));
  lease
    .command('keep-alive')
    .argument('<id>')
    .option('--once', 'renew it once, and exit', false)
    .description('renew a lease until Ctrl-C')
    .action(
      act((id: string, { once }: { once: boolean }, command: Command) =>
        withMap(command, io, (use) => keepAlive(use, id, once)),
      ),
    );
  lease
    .command('revoke')
    .argument('<id>')
    .description('end a lease, and delete its keys')
    .action(act((id: string, _, command: Command) => withMap(command, io, (use) => revoke(use, id))));
  lease
    .command('ttl')
    .argument('<id>')
    .description('show how long a lease has left')
    .action(act((id: string, _, command: Command) => withMap(command, io, (use) => ttl(use, id))));
  lease
    .command('list')
    .description('list the leases')
    .action(act((_, command: Command) => withMap(command, io, list)));
}
