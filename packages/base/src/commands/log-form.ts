/**
 * The log form of a JSON command: the bytes that the log stores for it. A client encodes them, and the member validates
 * them and appends them unchanged. A session recognizes a retry by its bytes, so every release must encode a command to
 * the same bytes.
 */
import type { Attachment, MachineHooks } from '../contracts/machine-hooks.js';
import {
  decodeWithAttachments,
  encodeWithAttachments,
  hasAttachments,
  hasShortForm,
  markShortForm,
  originalOf,
  textOf,
} from './attachments.js';
import { jsonTextOf } from './codecs.js';

/**
 * The smallest command that is worth encoding with attachments. The short form has less overhead, so its limit is
 * lower.
 */
const leastBytesToAttach = { long: 1_024, short: 128 };

const maxOrdinaryDepth = 128;

const none: readonly never[] = [];
const toJson = (value: unknown): string => jsonTextOf({ value });

export function isPlain(command: unknown): command is object {
  return typeof command === 'object' && command?.constructor === Object && !('toJSON' in command);
}

function attachmentsOf<C>(command: C, hooks: MachineHooks<C>, maxBytes?: number): readonly Attachment[] {
  return (isPlain(command) ? hooks.attachmentsOf?.(command, maxBytes) : undefined) ?? none;
}

/**
 * Encodes a JSON command as the bytes that the log stores. Throws `RAFT_INVALID_COMMAND` for a value that JSON would
 * lose, such as a `Map`. If the form with attachments exceeds `maxBytes` and plain JSON is smaller, plain JSON is used.
 */
export function toLogForm<C>(command: C, hooks: MachineHooks<C>, maxBytes = Number.POSITIVE_INFINITY): Buffer {
  const attachments = attachmentsOf(command, hooks, maxBytes);
  if (attachments.length === 0 || hasShortForm(command as object, attachments)) {
    const json = Buffer.from(toJson(command));
    if (attachments.length > 0 && json.length >= leastBytesToAttach.short) markShortForm(json);
    return json;
  }
  const texts = attachments.map((attachment) => textOf(command, attachment));
  if (texts.reduce((sum, text) => sum + text.length, 0) < leastBytesToAttach.long) {
    const json = Buffer.from(toJson(command));
    if (json.length < leastBytesToAttach.long) return json;
  }
  const attached = encodeWithAttachments(command, attachments, texts, toJson);
  if (attached.length <= maxBytes) return attached;
  const json = Buffer.from(toJson(command));
  return json.length < attached.length ? json : attached;
}

/** A client's command, and the form in which it arrived. */
export interface ReceivedCommand<C = unknown> {
  readonly command: C;
  readonly bytes?: Buffer;
  readonly attachments?: readonly Attachment[];
}

/**
 * Decodes a client's bytes. It separates the attachments exactly as every member will when it applies the entry, and
 * parses each of them, so no member can decode the bytes to a different command. Throws if they are malformed.
 */
export function fromLogForm(bytes: Buffer): ReceivedCommand {
  if (!hasAttachments(bytes)) return { command: JSON.parse(bytes.toString()), bytes, attachments: none };
  const attachments: Attachment[] = [];
  const command = decodeWithAttachments(bytes, (holder, name, value, attachment) => {
    holder[name] = originalOf(value, attachment);
    attachments.push(attachment);
  });
  return attachments.length === 0 ? { command } : { command, bytes, attachments };
}

/**
 * Whether a client's bytes may enter the log unchanged. Members do not validate attachments, so they must be exactly
 * those that the state machine would choose.
 */
export function isLogForm<C>(
  { command, bytes, attachments = none }: ReceivedCommand<C>,
  hooks: MachineHooks<C>,
): boolean {
  if (bytes === undefined || !isOrdinary(command)) return false;
  const leastBytes = 'value' in Object(command) ? leastBytesToAttach.short : leastBytesToAttach.long;
  if (attachments.length === 0 && bytes.length < leastBytes) return true;
  const wanted = attachmentsOf(command, hooks);
  return wanted.length === attachments.length && wanted.every((one, i) => isSame(one, attachments[i]!));
}

/**
 * False if parsed JSON has a number that overflowed to Infinity, or is nested so deeply that it may exhaust the stack.
 * Such a command is passed to the encoder, which accepts or rejects it.
 */
function isOrdinary(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'number' || Number.isFinite(value);
  if (depth === maxOrdinaryDepth) return false;
  for (const item of Array.isArray(value) ? value : Object.values(value)) {
    if (typeof item !== 'string' && !isOrdinary(item, depth + 1)) return false;
  }
  return true;
}

function isSame({ path, form, prefix = '' }: Attachment, other: Attachment): boolean {
  const { prefix: otherPrefix = '' } = other;
  if (form !== other.form || prefix !== otherPrefix || path.length !== other.path.length) return false;
  return path.every((name, i) => name === other.path[i]);
}
