/** Reads the commands in a stopped member's log without the application's code. */
import { isUtf8 } from 'node:buffer';
import { inspect } from 'node:util';
import { commandTypeOf } from '@raft/base/internal';
import { definitionCodec, isMachineCall } from '@raft/client/internal';
import { jsonCodec } from '@raft/core';

export interface LoggedCommand {
  /** The name of a state machine beside the map. */
  readonly machine?: string;
  readonly commandType?: string;
  /** The whole command, which may be confidential. */
  text(): string;
}

const maxTypeLength = 64;
/** How devalue's text of `{ type, payload }` starts. Every command of a definition has that form. */
const ofDefinition = /^\[\{"type":1[,}]/;
/** Without these options, `inspect` shortens a value. */
const whole = {
  depth: null,
  maxArrayLength: null,
  maxStringLength: null,
  breakLength: Number.POSITIVE_INFINITY,
  compact: true,
};

export function commandIn(bytes: Uint8Array): LoggedCommand {
  const { value, text } = decoded(bytes);
  if (!isMachineCall(value) || typeof value.name !== 'string') return { ...typeOf(value), text };
  if (typeof value.data !== 'string') return { machine: value.name, text };
  const own = decoded(Buffer.from(value.data, 'base64'));
  return { machine: value.name, ...typeOf(own.value), text: own.text };
}

/** The versions to which a control entry raises the state machines beside the map. */
export function versionsIn(control: Uint8Array): { readonly machineVersions?: unknown } {
  const { parts = {} } = Object(decoded(control).value);
  return Object.keys(parts).length === 0 ? {} : { machineVersions: parts };
}

/** The new versions of the application's state machines. An entry with a date changes only that of the map. */
export function versionChangeIn(control: Uint8Array): unknown {
  const { kind, version, clock } = Object(decoded(control).value);
  return versionsIn(control).machineVersions ?? (kind === 'version' && clock === undefined ? version : undefined);
}

function typeOf(command: unknown): Pick<LoggedCommand, 'commandType'> {
  const type = commandTypeOf(command);
  return type === undefined ? {} : { commandType: type.slice(0, maxTypeLength) };
}

/** `value` is undefined for the bytes of an unknown codec. Their text is UTF-8, or else hexadecimal. */
function decoded(bytes: Uint8Array): { readonly value?: unknown; text(): string } {
  const plain = (): string => {
    const buffer = Buffer.from(bytes);
    return buffer.toString(isUtf8(buffer) ? 'utf8' : 'hex');
  };
  try {
    if (ofDefinition.test(Buffer.from(bytes.subarray(0, 16)).toString())) {
      const value = definitionCodec.decode(bytes);
      return { value, text: () => inspect(value, whole) };
    }
    const value = jsonCodec().decode(bytes);
    // A large command is JSON with attachments.
    return { value, text: bytes[0] === 0 || bytes[0] === 1 ? () => JSON.stringify(value) : plain };
  } catch {
    return { text: plain };
  }
}
