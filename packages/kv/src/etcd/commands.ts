import { checkUnconfined } from '../access/guard.js';
import type { Moment } from '../engine/lease-times.js';
import { atOnce, type Outcome, type Write } from '../engine/operations.js';
import { Refusal } from '../engine/refusal.js';
import type { MapState } from '../map-state.js';
import type { Store } from '../store/store.js';
import { portableOf } from '../store/value.js';
import { compile } from './compile.js';
import { failureOf, render, resultLimit } from './render.js';
import type { EtcdWrite } from './types.js';

export function applyEtcd(map: MapState, request: EtcdWrite, moment: Moment): object {
  try {
    const result: { revision?: number } = resultOf(map, request, moment);
    result.revision = map.store.changeNumber;
    return result;
  } catch (error) {
    return failureOf(error);
  }
}

function resultOf(map: MapState, request: EtcdWrite, moment: Moment): object {
  const run = (root: Write): Outcome => map.run({ root }, moment);
  switch (request.op) {
    case 'compact':
      checkUnconfined(map, moment.principal, 'compact the history');
      compact(map.store, request.revision);
      return {};
    case 'grant':
      return { lease: run({ op: 'grant', lease: request.lease, ttlMs: request.ttlMs }).name };
    case 'revoke':
      run({ op: 'revoke', lease: request.lease, order: 'bytes', mustExist: true });
      return {};
    case 'keepAlive':
      return { ttlMs: run({ op: 'renew', lease: request.lease }).value };
    case 'timeToLive':
      return { status: run({ op: 'timeLeft', of: request.lease }).lease };
    case 'disarm':
      checkUnconfined(map, moment.principal, 'clear the alarm');
      map.lastRefusal = undefined;
      return {};
    case 'advertise':
      checkUnconfined(map, moment.principal, 'change the URLs of members');
      for (const id of map.store.clientUrls.keys()) if (!request.members.includes(id)) map.store.clientUrls.delete(id);
      map.store.clientUrls.set(request.member, request.url);
      return {};
    default: {
      const meter = map.commandMeter();
      const program = { root: compile(request), checksPutsFirst: true, checkResult: resultLimit(meter) };
      return atOnce(render(request, map.run(program, moment, meter), portableOf, meter));
    }
  }
}

function compact(store: Store, revision: number): void {
  // Compare with the last explicit compaction, not the start of the history. A client that compacts on a schedule must
  // not fail because automatic compaction came first.
  if (revision <= store.compactedNumber) {
    throw new Refusal({ kind: 'compacted', revision, oldest: store.compactedNumber });
  }
  if (revision > store.changeNumber) throw new Refusal({ kind: 'futureRevision' });
  store.compactedNumber = revision;
  store.history.compactNumber(revision);
}
