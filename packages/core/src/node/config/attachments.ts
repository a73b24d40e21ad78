import type { Attachment } from '../../contracts/state-machine.js';

/*
 * A JSON command with attachments:
 *
 *     0 (no JSON text starts with it), length of the header (u32, little-endian), header, the attachments' bytes
 *
 * The header is the JSON of [command, attachments]. The command has null in place of each attachment, and each attachment is
 * [path, form, prefix, length in bytes].
 *
 * The short form is for a command whose only attachment is the JSON of its last property, `value`, and which has no object before that.
 * It is the command's JSON, with the byte 1 in place of the first brace. `@raft/kv` reads its `set` in this form by itself.
 */

type Listed = readonly [path: Attachment['path'], form: Attachment['form'], prefix: string, bytes: number];
type Holder = Record<string | number, unknown>;

const headerAt = 5;

const shortMark = 1;
const shortSeparator = Buffer.from(',"value":');

/** A shorter command in the short form is parsed at once, which costs less than putting it off. */
const leastUnparsedBytes = 1_024;

/** By the object that has the property. No command has two attachments in one object. */
const attached = new WeakMap<
  object,
  { readonly name: string | number; readonly form: string; readonly data: string }
>();

export const hasAttachments = (bytes: Uint8Array): boolean => bytes[0] === 0 || bytes[0] === shortMark;

/** Turns the JSON of a command into the short form, if it has one. */
export function markShortForm(json: Uint8Array, command: object, attachments: readonly Attachment[]): boolean {
  const [{ path, form }] = attachments as [Attachment];
  if (attachments.length > 1 || form !== 'json' || path.length > 1 || path[0] !== 'value') return false;
  const names = Object.keys(command);
  if (names.pop() !== 'value' || names.length === 0) return false;
  // The separator cannot be within a string, whose quotes are escaped.
  if (!names.every((name) => typeof (command as Holder)[name] === 'string')) return false;
  // A `toJSON` method can leave the value out.
  if (separatorIn(json) < 0) return false;
  json[0] = shortMark;
  return true;
}

export function encodeWithAttachments(command: unknown, attachments: readonly Attachment[]): Buffer {
  const copies = new Set<unknown>();
  const copied = (original: unknown): Holder => {
    if (copies.has(original)) return original as Holder;
    const copy: object = Array.isArray(original) ? [...original] : { ...(original as object) };
    copies.add(copy);
    return copy as Holder;
  };
  const root = copied(command);
  const parts: Buffer[] = [];
  const listed = attachments.map(({ path, form, prefix = '' }): Listed => {
    let holder = root;
    for (const name of path.slice(0, -1)) holder = holder[name] = copied(holder[name]);
    const value = holder[path.at(-1)!];
    holder[path.at(-1)!] = null;
    const text = form === 'json' ? JSON.stringify(value) : (value as string).slice(prefix.length);
    const bytes = Buffer.from(text, form === 'base64' ? 'base64' : 'utf8');
    parts.push(bytes);
    return [path, form, prefix, bytes.length];
  });
  const header = Buffer.from(JSON.stringify([root, listed]));
  const start = Buffer.alloc(headerAt);
  start.writeUInt32LE(header.length, 1);
  return Buffer.concat([start, header, ...parts]);
}

/** The command equals the one that was encoded. An attachment is converted back only if its property is read. */
export function decodeWithAttachments(buffer: Buffer): unknown {
  if (buffer[0] === shortMark) return decodeShortForm(buffer);
  let at = headerAt + buffer.readUInt32LE(1);
  const [command, listed] = JSON.parse(buffer.toString('utf8', headerAt, at)) as [Holder, readonly Listed[]];
  for (const [path, form, prefix, bytes] of listed) {
    const holder = path.slice(0, -1).reduce(ownProperty, command);
    const name = path.at(-1)!;
    ownProperty(holder, name);
    const data = buffer.toString(form === 'base64' ? 'latin1' : 'utf8', at, at + bytes);
    at += bytes;
    attach(holder, name, form, prefix, data);
  }
  return command;
}

function decodeShortForm(buffer: Buffer): unknown {
  const at = buffer.length < leastUnparsedBytes ? -1 : separatorIn(buffer);
  if (at < 0) return JSON.parse(`{${buffer.toString('utf8', 1)}`);
  const command = JSON.parse(`{${buffer.toString('utf8', 1, at)},"value":null}`) as Holder;
  attach(command, 'value', 'json', '', buffer.toString('utf8', at + shortSeparator.length, buffer.length - 1));
  return command;
}

/** It is near the start, where this is faster than `indexOf`. */
function separatorIn(bytes: Uint8Array): number {
  for (let at = 1; at < bytes.length; at++) {
    let matched = 0;
    while (matched < shortSeparator.length && bytes[at + matched] === shortSeparator[matched]) matched++;
    if (matched === shortSeparator.length) return at;
  }
  return -1;
}

function attach(holder: Holder, name: string | number, form: Attachment['form'], prefix: string, data: string): void {
  const set = (value: unknown): unknown => {
    attached.delete(holder);
    Reflect.defineProperty(holder, name, { value, writable: true });
    return value;
  };
  const get = (): unknown => {
    if (form === 'json') return set(JSON.parse(data));
    return prefix + (form === 'text' ? data : Buffer.from(data, 'latin1').toString('base64'));
  };
  attached.set(holder, { name, form, data });
  Object.defineProperty(holder, name, { get, set });
}

/** A remote client can send these bytes too, so a path must not lead into a prototype. */
function ownProperty(holder: Holder, name: string | number): Holder {
  if (!Object.hasOwn(holder, name)) throw new Error(`the command has no place for the attachment '${name}'`);
  return holder[name] as Holder;
}

/**
 * The attachment behind a property of a command, as it is in the log: text, or one character per byte for the form `base64`.
 * Undefined for an ordinary property.
 *
 * @internal For `@raft/kv`.
 */
export function attachmentAt(
  holder: object,
  name: string,
): { readonly form: string; readonly data: string } | undefined {
  const found = attached.get(holder);
  return found?.name === name ? found : undefined;
}
