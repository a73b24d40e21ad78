import { jsonCodec, rawCodec } from '@raft/base';
import { expect, it } from 'vitest';
import type { DurableLog } from '../../src/disk/durable-log.js';
import type { SnapshotStore } from '../../src/disk/snapshot-store.js';
import { type AppliedEntry, EntryBlock, EntryType, type StateMachine, systemClock } from '../../src/index.js';
import { RaftLog } from '../../src/log/raft-log.js';
import { Applier } from '../../src/node/apply/applier.js';
import { StateHashes } from '../../src/node/divergence/state-hashes.js';
import { AppliedIndex } from '../../src/node/loop/applied-index.js';
import type { Instrumentation } from '../../src/node/telemetry/instrumentation.js';
import type { Proposals } from '../../src/node/writes/proposals.js';
import { Sessions } from '../../src/sessions/sessions.js';
import { until } from '../node/support/clock.js';
import { contextWith } from '../node/support/context.js';
import { machineParts } from '../node/support/machine-parts.js';

function entry(index: number, term: number): EntryBlock {
  const times = { clusterTime: 0, wallTime: 0 };
  return EntryBlock.encode(index, term, times, [{ type: EntryType.normal, data: Buffer.from(`of term ${term}`) }]);
}

/**
 * Found by the simulator: the applier fetched entry 2 together with the committed entry 1. While entry 1 was being
 * applied, a new leader replaced entry 2 and committed its own; the one that was fetched before was applied all the same.
 */
it('never applies an entry that was replaced while the one before it was being applied', async () => {
  const log = new RaftLog();
  log.append(entry(1, 1));
  log.append(entry(2, 1));
  const seen: string[] = [];
  let goOn = (): void => {};
  const stateMachine: StateMachine<Uint8Array, void> = {
    apply: ({ index, command }: AppliedEntry<Uint8Array>) => {
      seen.push(`${index} ${Buffer.from(command).toString()}`);
      return index > 1 ? undefined : new Promise<void>((resolve) => (goOn = resolve));
    },
    query: () => undefined,
    snapshot: async function* () {},
    restore: () => {},
  };
  const applier = new Applier<Uint8Array, void, unknown, unknown>(
    contextWith({
      ...machineParts(stateMachine, rawCodec),
      log,
      durable: {} as DurableLog,
      store: {} as SnapshotStore,
      sessions: new Sessions(jsonCodec<void>(), null, () => {}),
      proposals: { committed() {}, applied() {} } as unknown as Proposals<void>,
      applied: new AppliedIndex(),
      clock: systemClock,
      stateHashes: new StateHashes(stateMachine, () => {}),
      instrumentation: { applying: () => {}, applied: () => {} } as unknown as Instrumentation,
      onApplied: () => {},
      onRestored: () => {},
    }),
  );
  applier.applyTo(1);
  await until(() => seen.length >= 1);
  log.truncateFrom(2);
  log.append(entry(2, 2));
  applier.applyTo(2);
  goOn();
  await until(() => seen.length >= 2);
  await applier.stop();
  expect(seen).toEqual(['1 of term 1', '2 of term 2']);
});
