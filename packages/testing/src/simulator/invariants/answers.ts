import { inspect } from '../engine/inspect.js';
import type { Host } from '../model.js';

interface SessionTable {
  readonly sessions: readonly { readonly outcomes: readonly (readonly [number, { readonly index: number }])[] }[];
}

/**
 * A state machine that is durable by itself is not asked again after a restart: what a command of a session came to is on
 * the disk before its client is told, until a snapshot has it.
 */
export function checkAnswer(host: Host, index: number): void {
  const { disk, run, wasHarmed, id, world } = host;
  if (run!.machine.lastApplied === undefined || wasHarmed) return;
  if (index <= (disk.durableLog.snapshot?.index ?? 0) || disk.durably(outcomeKey(index)) !== undefined) return;
  world.violate(
    'answers are kept',
    `${id} has told what entry ${index} came to, and would not know it after a restart`,
  );
}

/** Every answer that a client may still ask for. */
export function checkAnswers(host: Host): void {
  const { sessions } = JSON.parse(inspect(host.run!.node)!.sessions.serialize()) as SessionTable;
  for (const { outcomes } of sessions) for (const [, { index }] of outcomes) checkAnswer(host, index);
}

function outcomeKey(index: number): string {
  const key = Buffer.from('o00000000', 'latin1');
  key.writeBigUInt64BE(BigInt(index), 1);
  return key.toString('latin1');
}
