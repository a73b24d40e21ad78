/** Writes a response as etcd's gateway does: original field names, 64-bit numbers as strings, bytes in base64, and no default values. */
import { grpcPrefixBytes } from '@raft/wire/grpc';
import protobuf, { type Field, type Type } from 'protobufjs';
import { ChunkWriter, type Part, type Repeated } from '../grpc/body.js';
import { decodeExactly, isInt64 } from '../protocol/exact-integers.js';

type Decoded = Readonly<Record<string, unknown>>;

/** The text of a message in pieces, of which none has more than one item of a long list. */
export function* jsonOf(type: Type, parts: readonly Part[]): Generator<string, void> {
  const small = decode(
    type,
    parts.filter((part) => part instanceof Uint8Array),
  );
  let separator = '';
  yield '{';
  for (const field of type.fieldsArray) {
    const own = parts.filter((part) => !(part instanceof Uint8Array) && part.field === field.id);
    const items = own.length > 0 ? itemsOf(type, field, own) : valuesOf(field, small).map((value) => [value]);
    let count = 0;
    for (const item of items) {
      yield count++ > 0 ? ',' : `${separator}"${field.name}":${field.repeated ? '[' : ''}`;
      yield* item;
      separator = ',';
    }
    if (count > 0 && field.repeated) yield ']';
  }
  yield '}';
}

function* itemsOf(type: Type, field: Field, parts: readonly Part[]): Generator<Iterable<string>, void> {
  for (const part of parts) {
    if (part instanceof Uint8Array) continue;
    // A part with parts is a message.
    if ('parts' in part) yield jsonOf(field.resolvedType as Type, part.parts);
    else for (let i = 0; i < part.length; i++) yield valuesOf(field, decode(type, [bytesAt(part, i)]));
  }
}

function bytesAt(list: Repeated, i: number): Buffer {
  const out = new ChunkWriter(list.sizeAt(i));
  list.writeAt(i, out);
  out.flush();
  return Buffer.concat(out.ready).subarray(grpcPrefixBytes);
}

function decode(type: Type, parts: readonly Uint8Array[]): Decoded {
  return decodeExactly(type, Buffer.concat(parts));
}

/** The text of each value that a field has. */
function valuesOf(field: Field, message: Decoded): string[] {
  const value = Object.hasOwn(message, field.name) ? message[field.name] : null;
  if (field.repeated) return Array.isArray(value) ? value.map((item) => textOf(field, item)) : [];
  const isDefault = !value || (field.bytes ? (value as Buffer).length === 0 : isInt64(field) && String(value) === '0');
  return isDefault ? [] : [textOf(field, value)];
}

function textOf(field: Field, value: unknown): string {
  const type = field.resolvedType;
  if (field.bytes) return `"${(value as Buffer).toString('base64')}"`;
  if (isInt64(field)) return `"${value}"`;
  if (type instanceof protobuf.Enum) return JSON.stringify(type.valuesById[value as number] ?? value);
  if (type === null) return JSON.stringify(value);
  const fields = type.fieldsArray.flatMap((field) => {
    const values = valuesOf(field, value as Decoded);
    return values.length === 0 ? [] : [`"${field.name}":${field.repeated ? `[${values}]` : values[0]}`];
  });
  return `{${fields}}`;
}
