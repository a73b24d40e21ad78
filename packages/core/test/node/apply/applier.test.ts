import type { SnapshotMetadata } from '@raft/base';
import { EntryBlock, EntryType, jsonCodec } from '@raft/base';
import { expect, it } from 'vitest';
import { joinState } from '../../../src/disk/snapshot-format.js';
import type { StoredSnapshot } from '../../../src/disk/snapshot-store.js';
import { RaftLog } from '../../../src/log/raft-log.js';
import { encodeRequest } from '../../../src/log/session-entry.js';
import { Applier } from '../../../src/node/apply/applier.js';
import { StateHashes } from '../../../src/node/divergence/state-hashes.js';
import { AppliedIndex } from '../../../src/node/loop/applied-index.js';
import { Sessions } from '../../../src/sessions/sessions.js';
import { after } from '../support/clock.js';
import { contextWith } from '../support/context.js';
import { type Add, Counter } from '../support/counter.js';
import { machineParts } from '../support/machine-parts.js';

/** A persistent state machine at `lastApplied` 10 is given the snapshot of entry 5, in which the total is 50. */
async function restored() {
  const metadata = { index: 5, term: 1, clusterTime: 77, configuration: {} } as SnapshotMetadata;
  const machine = new Counter();
  const sessions = new Sessions(jsonCodec<number>(), null, () => {});
  const log = new RaftLog(metadata);
  const skipped: number[] = [];
  const stream = () => joinState(sessions.pieces(), new Counter50().snapshot());
  const applier = new Applier<Add, number, 'total', number>(
    contextWith({
      ...machineParts(machine, jsonCodec<Add>()),
      log,
      store: { stream },
      sessions,
      proposals: {
        committed() {},
        applied() {},
        skipped: (index: number) => skipped.push(index),
      },
      applied: new AppliedIndex(),
      stateHashes: new StateHashes({}, () => {}),
      instrumentation: { applying: () => {}, applied: () => {} },
      onApplied: () => {},
      onRestored: () => {},
    }),
  );
  applier.startAt(0, 0, 10);
  applier.restoreFrom({ metadata } as StoredSnapshot);
  await after(1);
  return { applier, machine, log, skipped };
}

/** The sessions after a block of two entries, of which the first renews the oldest session, applied up to each of `steps`. */
function sessionsAfter(...steps: readonly number[]): string {
  const sessions = new Sessions(jsonCodec<number>(), null, () => {});
  const log = new RaftLog();
  const entry = (id: string, sequence: number, ttlMs: number) => {
    const command = Buffer.from('{"add":1}');
    return {
      type: EntryType.session,
      data: encodeRequest({ id, holder: 0, sequence, acknowledged: 0, ttlMs, command }),
    };
  };
  log.append(
    EntryBlock.encode(1, 1, { clusterTime: 0, wallTime: 0 }, [entry('long', 1, 1_000), entry('short', 1, 10)]),
  );
  log.append(
    EntryBlock.encode(3, 1, { clusterTime: 500, wallTime: 0 }, [entry('long', 2, 1_000), entry('new', 1, 10)]),
  );
  const applier = new Applier<Add, number, 'total', number>(
    contextWith({
      ...machineParts(new Counter(), jsonCodec<Add>()),
      log,
      sessions,
      proposals: { committed() {}, applied() {} },
      applied: new AppliedIndex(),
      stateHashes: new StateHashes({}, () => {}),
      instrumentation: { applying: () => {}, applied: () => {} },
      onApplied: () => {},
    }),
  );
  for (const step of steps) applier.applyTo(step);
  return sessions.serialize();
}

it('a session expires in the same way whether the log entries are applied in one batch or one at a time', () => {
  expect(sessionsAfter(4)).toBe(sessionsAfter(1, 2, 3, 4));
  expect(sessionsAfter(4)).not.toContain('"id":"short"');
});

class Counter50 extends Counter {
  override total = 50;
}

it('after a snapshot, the state machine is given every entry that follows', async () => {
  const { applier, machine, log } = await restored();
  const command = { type: EntryType.normal, data: Buffer.from(JSON.stringify({ add: 1 })) };
  log.append(EntryBlock.encode(6, 1, { clusterTime: 80, wallTime: 0 }, [command, command]));
  applier.applyTo(7);
  await after(1);
  expect(machine).toMatchObject({ total: 52, seen: [6, 7] });
});

it("restoring a snapshot reports the entries up to its index as skipped, and adopts the snapshot's cluster time", async () => {
  const { applier, skipped } = await restored();
  expect(skipped).toEqual([5]);
  expect(await applier.capture(() => true)).toMatchObject({ index: 5, term: 1, clusterTime: 77 });
});

it('no state is captured for a snapshot once the node stops', async () => {
  const { applier } = await restored();
  await applier.stop();
  await expect(applier.capture(() => true)).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
});
