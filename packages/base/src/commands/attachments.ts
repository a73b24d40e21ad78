import type { Attachment } from '../contracts/state-machine.js';
import { shared } from '../versions/shared.js';

/*
 * A JSON command with attachments:
 *
 *     0 (no JSON text starts with it), length of the header (u32, little-endian), header, the attachments' bytes
 *
 * The header is the JSON of [command, attachments]. The command has null in place of each attachment, and each attachment is
 * [path, form, prefix, length in bytes].
 *
 * The short form is for a command whose only attachment is the JSON of its last property, `value`, and which has no
 * object before that. It is the command's JSON, with the byte 1 in place of the first brace. `@raft/kv` has its own
 * parser for `set` commands in this form.
 */

type Listed = readonly [path: Attachment['path'], form: Attachment['form'], prefix: string, bytes: number];
type Holder = Record<string | number, unknown>;

const headerAt = 5;

const shortMark = 1;
const closingBrace = 0x7d;
const shortSeparator = Buffer.from(',"value":');

/** A command in the short form below this size is parsed at once, which is cheaper than parsing it lazily. */
const leastUnparsedBytes = 1_024;

class Attached {
  constructor(
    readonly form: Attachment['form'],
    readonly data: string,
  ) {}
}

/** An attachment as it is in the log: text, or one character per byte for the form `base64`. */
export const AttachedValue: typeof Attached = shared('AttachedValue', Attached);
export type AttachedValue = Attached;

/** The attachments, keyed by the object that holds the property. No command has two attachments in one object. */
const attached = shared('attached', new WeakMap<object, Readonly<{ name: string | number; value: Attached }>>());

export const hasAttachments = (bytes: Uint8Array): boolean => bytes[0] === 0 || bytes[0] === shortMark;

/** Whether these attachments allow the short form. */
export function hasShortForm(command: object, attachments: readonly Attachment[]): boolean {
  const [{ path, form }] = attachments as [Attachment];
  if (attachments.length > 1 || form !== 'json' || path.length > 1 || path[0] !== 'value') return false;
  const names = Object.keys(command);
  if (names.pop() !== 'value' || names.length === 0) return false;
  // All other properties must be strings. Quotes in a string are escaped, so it cannot contain the separator before
  // `value`.
  return names.every((name) => typeof (command as Holder)[name] === 'string');
}

/**
 * Converts the JSON of a command that passes `hasShortForm` to the short form, in place. The JSON stays unchanged if it
 * has no `value`, which a `toJSON` method can have left out.
 */
export function markShortForm(json: Uint8Array): void {
  if (separatorIn(json) >= 0) json[0] = shortMark;
}

/** The text of an attachment, without its prefix. */
export function textOf(command: unknown, { path, form, prefix = '' }: Attachment): string {
  const value: unknown = path.reduce(ownProperty, command as Holder);
  return form === 'json' ? JSON.stringify(value) : (value as string).slice(prefix.length);
}

/**
 * Encodes a command as a JSON header followed by the bytes of its attachments. `texts` holds the content of each
 * attachment, and `toJson` serializes the rest of the command.
 */
export function encodeWithAttachments(
  command: unknown,
  attachments: readonly Attachment[],
  texts = attachments.map((attachment) => textOf(command, attachment)),
  toJson: (rest: unknown) => string = JSON.stringify,
): Buffer {
  const copyOf = (original: unknown): Holder =>
    (Array.isArray(original) ? [...original] : { ...(original as object) }) as Holder;
  const root = copyOf(command);
  let length = headerAt;
  const listed = attachments.map(({ path, form, prefix = '' }, i): Listed => {
    let holder = root;
    let original = command as Holder;
    for (const name of path.slice(0, -1)) {
      original = original[name] as Holder;
      if (holder[name] === original) holder[name] = copyOf(original);
      holder = holder[name] as Holder;
    }
    holder[path.at(-1)!] = null;
    const bytes = Buffer.byteLength(texts[i]!, form === 'base64' ? form : 'utf8');
    length += bytes;
    return [path, form, prefix, bytes];
  });
  const header = `[${toJson(root)},${JSON.stringify(listed)}]`;
  const buffer = Buffer.allocUnsafe(length + Buffer.byteLength(header));
  let at = headerAt + buffer.write(header, headerAt);
  buffer[0] = 0;
  buffer.writeUInt32LE(at - headerAt, 1);
  for (const [i, text] of texts.entries()) {
    at += buffer.write(text, at, attachments[i]!.form === 'base64' ? 'base64' : 'utf8');
  }
  return buffer.subarray(0, at);
}

/** Puts an attachment into the property of a command. */
export type Place = (holder: Holder, name: string | number, value: AttachedValue, attachment: Attachment) => void;

const shortAttachment: Attachment = { path: ['value'], form: 'json' };

/**
 * Decodes a command that has attachments. With the default `place`, the result equals the original command, and each
 * attachment is converted only when its property is read.
 */
export function decodeWithAttachments(buffer: Buffer, place: Place = attach): unknown {
  if (buffer[0] === shortMark) return decodeShortForm(buffer, place);
  let at = headerAt + buffer.readUInt32LE(1);
  const [command, listed] = JSON.parse(buffer.toString('utf8', headerAt, at)) as [Holder, readonly Listed[]];
  for (const [path, form, prefix, bytes] of listed) {
    const holder = path.slice(0, -1).reduce(ownProperty, command);
    const name = path.at(-1)!;
    ownProperty(holder, name);
    if (!Number.isInteger(bytes) || bytes < 0 || at + bytes > buffer.length) {
      throw new Error('an attachment is cut off');
    }
    const data = buffer.toString(form === 'base64' ? 'latin1' : 'utf8', at, at + bytes);
    at += bytes;
    place(holder, name, new AttachedValue(form, data), { path, form, prefix });
  }
  return command;
}

function decodeShortForm(buffer: Buffer, place: Place): unknown {
  const at = place === attach && buffer.length < leastUnparsedBytes ? -1 : separatorIn(buffer);
  if (at < 0) return JSON.parse(`{${buffer.toString('utf8', 1)}`);
  if (buffer.at(-1) !== closingBrace) throw new Error('the command is cut off');
  const command = JSON.parse(`{${buffer.toString('utf8', 1, at)},"value":null}`) as Holder;
  const data = buffer.toString('utf8', at + shortSeparator.length, buffer.length - 1);
  place(command, 'value', new AttachedValue('json', data), shortAttachment);
  return command;
}

/**
 * Decodes a command for a state machine that stores its values as text: an attached `value` is an `AttachedValue`.
 * Undefined for a command without attachments.
 */
export function decodeAsAttached(bytes: Buffer): unknown {
  return hasAttachments(bytes) ? decodeWithAttachments(bytes, placeAsItIs) : undefined;
}

const placeAsItIs: Place = (holder, name, value, attachment) => {
  if (name === 'value') holder.value = value;
  else attach(holder, name, value, attachment);
};

/** Converts an attachment from its form in the log back to the value that the command originally had. */
export function originalOf({ form, data }: AttachedValue, { prefix = '' }: Attachment): unknown {
  if (form === 'json') return JSON.parse(data);
  return prefix + (form === 'text' ? data : Buffer.from(data, 'latin1').toString('base64'));
}

/** Finds the separator before `value`. It is near the start, so a loop is faster than `indexOf`. */
function separatorIn(bytes: Uint8Array): number {
  for (let at = 1; at < bytes.length; at++) {
    let matched = 0;
    while (matched < shortSeparator.length && bytes[at + matched] === shortSeparator[matched]) matched++;
    if (matched === shortSeparator.length) return at;
  }
  return -1;
}

function attach(holder: Holder, name: string | number, value: AttachedValue, attachment: Attachment): void {
  const set = (given: unknown): unknown => {
    attached.delete(holder);
    Reflect.defineProperty(holder, name, { value: given, writable: true });
    return given;
  };
  const get = (): unknown =>
    value.form === 'json' ? set(originalOf(value, attachment)) : originalOf(value, attachment);
  attached.set(holder, { name, value });
  Object.defineProperty(holder, name, { get, set });
}

/**
 * Reads one step of an attachment's path, and throws unless it is an own property. The path may come from a remote
 * client, and must not reach a prototype through a name such as `__proto__`.
 */
function ownProperty(holder: Holder, name: string | number): Holder {
  if (!Object.hasOwn(holder, name)) throw new Error(`the command has no place for the attachment '${name}'`);
  return holder[name] as Holder;
}

/**
 * The attachment behind a property of a command, as it is in the log: text, or one character per byte for the form `base64`.
 * Undefined for an ordinary property.
 */
export function attachmentAt(
  holder: object,
  name: string,
): { readonly form: string; readonly data: string } | undefined {
  const found = attached.get(holder);
  const value = found?.name === name ? found.value : (holder as Holder)[name];
  return value instanceof AttachedValue ? value : undefined;
}
