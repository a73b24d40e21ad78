import assert from 'node:assert/strict';
import { setImmediate as nextIteration, setTimeout as sleep } from 'node:timers/promises';
import { settlesWithin } from '@raft/base/internal';
import { RaftError, type Storage } from '@raft/core';
import { during, type Outage } from '../../kit/outage.js';
import { checkRule } from '../../kit/rule.js';
import { bytes, type CaseContext, caseTimeoutMs, numbered, whileOpen, withStore } from '../fixture.js';
import type { TestRunner } from '../runner.js';
import type { StorageSubject } from '../subject.js';

const rule = 'a write that loses its response is never rejected as unavailable';

const maxRounds = 16;
/** No further round begins after this long, because each may restart a real server. */
const roundsWithinMs = 2_000;
/** The outage lasts at most this long for a store that waits for its server. */
const maxOutageMs = 1_000;

/** Writes until a write fails or `signal` aborts. Returns the key of a write that failed with "wrote nothing". */
async function writeOn(store: Storage, signal: AbortSignal): Promise<Uint8Array | undefined> {
  for (let n = 0; !signal.aborted; n++) {
    const key = numbered('w', n);
    try {
      await store.set(key, bytes('1'), { sync: true });
    } catch (error) {
      return RaftError.from(error).code === 'RAFT_STORAGE_UNAVAILABLE' ? key : undefined;
    }
    await nextIteration();
  }
  return undefined;
}

async function interrupt({ store, another, patienceMs }: CaseContext, outage: Outage, round: number): Promise<void> {
  const startedAt = performance.now();
  await store.set(bytes('a'), bytes('1'), { sync: true });
  const writeMs = performance.now() - startedAt;
  const end = new AbortController();
  const writing = writeOn(store, end.signal);
  try {
    // Each round hits another moment of a write: by time for a server, and by microtasks for a stub of one.
    if (round % 2 === 0) await sleep(writeMs * (1 - (round + 2) / (maxRounds + 2)));
    else for (let waited = 1; waited < round; waited += 2) await null;
    await during(outage, () => {
      end.abort();
      return settlesWithin(Math.min(patienceMs / 8, maxOutageMs), writing);
    });
  } finally {
    end.abort();
  }
  const key = await writing;
  if (key === undefined) return;
  await store.close();
  const found = await whileOpen(another(), (reopened) => reopened.get(key));
  assert.ok(
    found === undefined,
    'the write was rejected with RAFT_STORAGE_UNAVAILABLE, but is there: once it is sent, its failure is RAFT_STORAGE_FAILED',
  );
}

/** Begins outages while writes are in flight, so that the server applies one and its response is lost. */
export function interruptedWriteCases<Place>(
  runner: TestRunner,
  subject: StorageSubject<Place>,
  outageAt: (place: Place) => ReturnType<Outage>,
  timeoutMs: number,
): void {
  async function run(): Promise<void> {
    const end = performance.now() + roundsWithinMs;
    for (let round = 0; round < maxRounds && performance.now() < end; round++) {
      await withStore(subject, (context) => interrupt(context, () => outageAt(context.place), round));
    }
  }
  runner.it(rule, () => checkRule(rule, run), caseTimeoutMs(timeoutMs));
}
