import type { CallOptions, Clock } from '@raft/core';
import type { Holdings } from '@raft/core/internal';
import { newLease, type TxnCommand } from '../protocol.js';
import type { KvCondition, KvOperation } from '../txn-types.js';
import { resultsFromWire, txnToWire } from './bytes.js';
import { type KvLease, keepRenewed, type LeaseClient, leaseOf, type OwnLease } from './lease.js';
import { applyOnce, type KvNode } from './node.js';

/** The timeout for revoking a lease whose caller has given up. A stop of the node waits this long for it. */
const leaveWithinMs = 1_000;

/** A transaction whose steps in `then` can name a lease that it grants, as `newLease`. */
export interface LeasedTxn {
  readonly ttlMs: number;
  readonly if: readonly KvCondition<never>[];
  readonly then: readonly KvOperation[];
  readonly else?: readonly KvOperation[];
}

export interface LeasedTxnResult {
  readonly results: readonly unknown[];
  /** It renews itself. Undefined if a condition has failed. */
  readonly lease: OwnLease | undefined;
}

interface Host {
  readonly node: KvNode;
  readonly client: LeaseClient & { readonly clock: Clock; readonly holdings: Holdings };
}

type Sent = { readonly results: readonly unknown[]; readonly lease: KvLease | undefined };

/** Grants a lease and attaches keys to it. `isOneCommand` needs application version 5. */
export async function leasedTxn(
  host: Host,
  txn: LeasedTxn,
  isOneCommand: boolean,
  signal: AbortSignal | undefined,
): Promise<LeasedTxnResult> {
  const { node, client } = host;
  client.holdings.stopping.throwIfAborted();
  using _granting = client.holdings.task();
  await node.renewer?.prepare(txn.ttlMs);
  signal?.throwIfAborted();
  const sentAt = client.clock.now();
  const call = signal === undefined ? {} : { signal };
  const { results, lease } = await (isOneCommand ? inOne(host, txn, signal) : inTwo(host, txn, call));
  if (lease === undefined) return { results, lease };
  try {
    return { results, lease: await keepRenewed(lease, sentAt, { call, ...host }) };
  } catch (error) {
    await leave(lease);
    throw error;
  }
}

async function send({ node }: Host, txn: Omit<TxnCommand, 'type'>, call?: CallOptions) {
  const { value } = await applyOnce(node, txnToWire(txn as LeasedTxn), call);
  return { ...value, results: resultsFromWire(value.results, (value.ok ? txn.then : txn.else) as KvOperation[]) };
}

/**
 * Grants the lease and runs the steps in one command. `signal` rejects the call but does not abort that command: it
 * could still add its key, and with the lease's id unknown the key would block others until it expires. Instead the
 * lease is revoked when the response arrives.
 */
function inOne(host: Host, { ttlMs, ...txn }: LeasedTxn, signal: AbortSignal | undefined): Promise<Sent> {
  const { client } = host;
  const sent = send(host, { grantMs: ttlMs, ...txn }).then(({ results, lease }) => ({
    results,
    lease: lease === undefined ? undefined : leaseOf(client, lease, ttlMs),
  }));
  if (signal === undefined) return sent;
  return new Promise((resolve, reject) => {
    const giveUp = (): void => {
      const leaving = client.holdings.task();
      const timer = client.holdings.hasEnded
        ? undefined
        : client.clock.setTimer(leaving[Symbol.dispose], leaveWithinMs);
      const left = sent.then(({ lease }) => lease?.revoke()).catch(() => {});
      void left.then(() => timer?.cancel()).then(leaving[Symbol.dispose]);
      reject(signal.reason);
    };
    const settle =
      <T>(end: (outcome: T) => void) =>
      (outcome: T): void => {
        signal.removeEventListener('abort', giveUp);
        end(outcome);
      };
    signal.addEventListener('abort', giveUp, { once: true });
    sent.then(settle(resolve), settle(reject));
  });
}

async function inTwo(host: Host, { ttlMs, ...txn }: LeasedTxn, call: CallOptions): Promise<Sent> {
  const { id } = (await applyOnce(host.node, { type: 'grant', ttlMs }, call)).value;
  const lease = leaseOf(host.client, id, ttlMs);
  const then = txn.then.map((step) => ('lease' in step && step.lease === newLease ? { ...step, lease: id } : step));
  let isKept = false;
  try {
    const { ok, results } = await send(host, { ...txn, then }, call);
    isKept = ok;
    return { results, lease: ok ? lease : undefined };
  } finally {
    if (!isKept) await leave(lease);
  }
}

/** Revokes a lease and ignores errors, because the lease expires anyway. */
export const leave = (lease: KvLease): Promise<void> => lease.revoke({ timeoutMs: leaveWithinMs }).catch(() => {});
