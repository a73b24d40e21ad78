/** Decides which of the processes that share a directory runs its member: the one that gets the lock of the store. */

import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError, type Storage } from '@raft/base';
import { Backoff } from '@raft/base/helpers';
import { isServed } from '../local/address.js';
import { patientReport } from '../member/until-current.js';

export interface Contender<Node> {
  readonly dir: string;
  readonly signal: AbortSignal;
  /** Whether another process is known to have run the member until now. */
  readonly isTakeover: boolean;
  /** Starts the node. On failure, it closes everything before it rejects. */
  start(): Promise<Node>;
  storage(): Promise<Storage>;
  report(why: string): void;
}

/** How long to retry a port that is in use. A member holds its ports slightly longer than its store's lock. */
const portPatienceMs = 3_000;
/** How long to wait for a database that is read-only, as in a switchover. */
const readOnlyPatienceMs = 30_000;
const pauses = { firstMs: 10, maxMs: 250, factor: 1.2, jitter: (ms: number) => ms * (0.5 + Math.random()) };

/** Returns the started node, or null if another process serves the directory. */
export async function contend<Node>(contender: Contender<Node>): Promise<Node | null> {
  const { dir, signal } = contender;
  const waiting = patientReport(contender.report);
  const backoff = new Backoff(null, pauses);
  let storage: Storage | undefined;
  let obstacle: { readonly patienceMs: number; readonly since: number } | undefined;
  for (let attempt = 0; ; attempt++) {
    signal.throwIfAborted();
    if (await isServed(dir)) return null;
    // Probe the store's lock first. Unlike starting a node, that is cheap and logs nothing.
    if (attempt > 0 || contender.isTakeover) storage ??= await contender.storage();
    try {
      if (storage === undefined || !(await isLocked(storage))) return await contender.start();
      obstacle = undefined;
      waiting(() => lockedBy(dir));
    } catch (error) {
      const patienceMs = patienceFor(error, storage !== undefined);
      if (obstacle?.patienceMs !== patienceMs) obstacle = { patienceMs, since: performance.now() };
      if (performance.now() - obstacle.since >= patienceMs) throw error;
    }
    await sleep(backoff.nextMs(), null, { signal });
  }
}

async function isLocked(storage: Storage): Promise<boolean> {
  try {
    await storage.open();
  } catch (error) {
    if (isReadOnly(error)) throw error;
    // Leave any other error to the node, which repairs or reports it when it starts.
    return isInUse(error);
  }
  await storage.close();
  return false;
}

/** For how long to try again after this error. A first start reports a read-only database at once: its DSN may be wrong. */
function patienceFor(error: unknown, hasWaited: boolean): number {
  if (isInUse(error)) return Number.POSITIVE_INFINITY;
  if (isPortTaken(error)) return portPatienceMs;
  return hasWaited && isReadOnly(error) ? readOnlyPatienceMs : 0;
}

function isReadOnly(error: unknown): boolean {
  return error instanceof RaftError && error.details.readOnly === true;
}

function isInUse(error: unknown): boolean {
  return error instanceof RaftError && error.details.inUse === true;
}

function isPortTaken(error: unknown): boolean {
  return error instanceof Error && (error.cause as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE';
}

function lockedBy(dir: string): string {
  const cause = `waiting for the store in ${dir}: another process holds it, and does not share its member`;
  return `${cause}. That one may still be starting. If it uses createNode or the raft command, stop it or choose another dir`;
}
