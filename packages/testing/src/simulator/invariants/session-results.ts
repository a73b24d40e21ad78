import { inspect } from '../engine/inspect.js';
import type { Host } from '../model.js';

interface SessionTable {
  readonly sessions: readonly { readonly outcomes: readonly (readonly [number, { readonly index: number }])[] }[];
}

/**
 * A persistent state machine does not replay commands after a restart. So a session command's result must be on disk
 * before the client gets it, and stay there until a snapshot covers it.
 */
export function checkResultStored(host: Host, index: number): void {
  const { disk, run, wasHarmed, id, world } = host;
  if (run!.machine.lastApplied === undefined || wasHarmed) return;
  if (index <= (disk.durableLog.snapshot?.index ?? 0) || disk.durably(outcomeKey(index)) !== undefined) return;
  world.violate('answers are kept', `${id} returned the result of entry ${index}, but would lose it in a restart`);
}

/** Checks every result that a client may still request. */
export function checkResultsStored(host: Host): void {
  const { sessions } = JSON.parse(inspect(host.run!.node)!.sessions.serialize()) as SessionTable;
  for (const { outcomes } of sessions) for (const [, { index }] of outcomes) checkResultStored(host, index);
}

function outcomeKey(index: number): string {
  const key = Buffer.from('o00000000', 'latin1');
  key.writeBigUInt64BE(BigInt(index), 1);
  return key.toString('latin1');
}
