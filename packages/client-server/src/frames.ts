import { RaftError } from '@raft/base';
import { type ClientMessage, clientWindows, decodeBinaryFrame, isBinaryFrame } from '@raft/base/client-protocol';

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Checks the shape. The node validates the values, as it does those of a local caller. */
function isMessage(message: unknown): message is ClientMessage {
  if (!Array.isArray(message)) return false;
  const [type, first, second, third, fourth, fifth]: unknown[] = message;
  if (type === 'ping') return true;
  if (type === 'session') return typeof first === 'string' && isCount(second) && isCount(third);
  if (!isCount(first)) return false;
  switch (type) {
    case 'apply':
    case 'commands':
      if (type === 'commands' && !areLengths(Object(fourth).lengths)) return false;
      return isCount(second) && isCount(third) && isObject(fourth) && (fifth === undefined || isApplyFields(fifth));
    case 'read':
      return isCount(second) && isObject(third) && isObject(fourth);
    case 'watch':
      return isObject(second) && isObject(third) && [third.from, third.progressIntervalMs, third.credit].every(isCount);
    case 'call':
      return typeof second === 'string' && Array.isArray(third) && isObject(fourth);
    case 'credit':
      return isCount(second);
    default:
      return type === 'cancel' || type === 'index' || type === 'next';
  }
}

function areLengths(lengths: unknown): boolean {
  return Array.isArray(lengths) && lengths.length > 0 && lengths.every(isCount);
}

function isApplyFields(fields: unknown): boolean {
  if (!isObject(fields)) return false;
  const { term = 0, forward = true, trace = '', requestId = '', urgent = false } = fields;
  const areFlags = typeof forward === 'boolean' && typeof urgent === 'boolean';
  return isCount(term) && areFlags && typeof trace === 'string' && typeof requestId === 'string';
}

export function malformed(what: string): RaftError {
  const message = `the client sent ${what}; use @raft/client, or see docs/internals/client-protocol.md`;
  return new RaftError('RAFT_VALIDATION', message, { fatal: false });
}

export interface Frame {
  readonly messages: readonly ClientMessage[];
  /** The bytes of its `commands` messages. */
  readonly commands: Buffer;
}

const noCommands = Buffer.alloc(0);

function partsOf(frame: string | Uint8Array): { readonly text: string; readonly commands: Buffer } {
  if (typeof frame === 'string') return { text: frame, commands: noCommands };
  if (isBinaryFrame(frame)) return decodeBinaryFrame(frame);
  return { text: Buffer.from(frame.buffer, frame.byteOffset, frame.length).toString(), commands: noCommands };
}

/** @throws {RaftError} `RAFT_VALIDATION` unless all of the frame is valid */
export function parseFrame(frame: string | Uint8Array): Frame {
  let messages: unknown;
  let commands: Buffer;
  try {
    const parts = partsOf(frame);
    messages = JSON.parse(parts.text);
    commands = parts.commands;
  } catch {
    throw malformed('a frame that is not JSON');
  }
  if (!Array.isArray(messages) || !messages.every(isMessage)) throw malformed('a malformed message');
  let count = 0;
  let bytes = 0;
  for (const message of messages) {
    if (message[0] !== 'commands') continue;
    count += message[4].lengths.length;
    for (const length of message[4].lengths) bytes += length;
  }
  if (bytes !== commands.length) throw malformed('commands that do not fill their frame');
  // Urgent commands have a window of their own.
  if (count > 2 * clientWindows.applies) throw malformed('too many commands in one frame');
  return { messages, commands };
}
