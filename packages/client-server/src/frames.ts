import { RaftError } from '@raft/core';
import type { ClientMessage } from '@raft/wire/client';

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
      return isCount(second) && isCount(third) && isObject(fourth) && (fifth === undefined || isApplyFields(fifth));
    case 'read':
      return isCount(second) && isObject(third) && isObject(fourth);
    case 'watch':
      return isObject(second) && isObject(third) && [third.from, third.progressIntervalMs, third.credit].every(isCount);
    case 'credit':
      return isCount(second);
    default:
      return type === 'cancel' || type === 'index';
  }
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

/** @throws {RaftError} `RAFT_VALIDATION` unless all of the frame is valid */
export function parseFrame(text: string): readonly ClientMessage[] {
  let frame: unknown;
  try {
    frame = JSON.parse(text);
  } catch {
    throw malformed('a frame that is not JSON');
  }
  if (!Array.isArray(frame) || !frame.every(isMessage)) throw malformed('a malformed message');
  return frame;
}
