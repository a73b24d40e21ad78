import assert from 'node:assert/strict';
import { inspect, types } from 'node:util';
import { laneOf } from '@raft/base/helpers';
import { EntryBlock, type Message } from '@raft/core';
import { messageIn } from './messages.js';
import type { TestNode } from './test-node.js';

const shown = (value: unknown): string => inspect(value, { depth: 0, maxStringLength: 60, maxArrayLength: 5 });

/** Asserts that a message, or the part at `path`, has arrived unchanged. */
export function assertUnchanged(arrived: unknown, sent: unknown, path: string): void {
  if (sent instanceof EntryBlock) {
    // Not `instanceof`: the transport may use another copy of base.
    const block: Partial<EntryBlock> = Object(arrived);
    const isBlock = block.lastIndex === sent.lastIndex && typeof block.slice === 'function';
    assert.ok(isBlock, `${path} must arrive as an EntryBlock: send its bytes, and call EntryBlock.decode`);
    assertUnchanged(block.bytes, sent.bytes, `${path}.bytes`);
  } else if (types.isUint8Array(sent)) {
    assert.ok(types.isUint8Array(arrived), `${path} must arrive as a Uint8Array`);
    assert.ok(Buffer.compare(arrived, sent) === 0, `${path} arrived with other bytes`);
  } else if (isObject(sent) && isObject(arrived) && Array.isArray(sent) === Array.isArray(arrived)) {
    for (const key of Object.keys({ ...sent, ...arrived })) assertUnchanged(arrived[key], sent[key], `${path}.${key}`);
  } else if (arrived !== sent) assert.fail(`${path} was sent as ${shown(sent)}, but arrived as ${shown(arrived)}`);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

const markerRound = 987_654;

/** Sends messages of one lane, and asserts that just those arrive. A marker follows them, so that a loss shows at once. */
export async function assertCarries(from: TestNode, to: TestNode, first: Message, ...more: Message[]): Promise<void> {
  const sent = [first, ...more];
  const before = to.received.length;
  for (const message of [...sent, messageIn[laneOf(first)](markerRound)]) from.transport.send(to.id, message);
  const arrived = (): Message[] => to.received.slice(before).map(({ message }) => message);
  const markerAt = (): number => arrived().findIndex((message) => 'round' in message && message.round === markerRound);
  await to.until(
    () => markerAt() >= 0 || arrived().length > sent.length,
    `a ${first.type} and the next message of its lane`,
  );
  const count = markerAt() < 0 ? arrived().length - 1 : markerAt();
  const rule = 'on a healthy connection, the messages of a lane arrive once and in order';
  assert.ok(count === sent.length, `${rule}, but ${count} of ${sent.length} (${first.type}) came before the next one`);
  for (const [at, message] of sent.entries()) assertUnchanged(arrived()[at], message, message.type);
}
