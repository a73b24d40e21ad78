import { type ApplyOptions, type Codec, RaftError, type ReadOptions } from '@raft/base';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { decode, decodeCall, encode } from './codec.js';
import { Plan } from './drafts/plan.js';
import { type AnyDefinition, isStrictAt, Machine, own } from './machine.js';
import type { Client, DefinedStateMachine, Definition, Message } from './types.js';
import { checkValue } from './values/check.js';

type SchemaTable = Readonly<Record<string, StandardSchemaV1 | undefined>>;

function problemsOf<S>(
  { initial, commands, version = 1, since = {}, migrate = {}, strictSince = 1 }: AnyDefinition<S>,
  schemas: SchemaTable,
): string[] {
  const problems: string[] = [];
  const isVersion = (value: unknown, least: number): boolean =>
    Number.isInteger(value) && Number(value) >= least && Number(value) <= version;
  try {
    checkValue(initial, 'initial', { isStrict: isStrictAt({ strictSince }, 1) });
    new Plan().add(initial, 'initial');
  } catch (error) {
    problems.push((error as Error).message);
  }
  if (typeof initial !== 'object' || initial === null) problems.push('initial must be an object, such as { count: 0 }');
  if (!isVersion(version, 1)) problems.push('version must be an integer from 1');
  if (!isVersion(strictSince, 1)) problems.push(`strictSince must be from 1 to version, which is ${version}`);
  for (const name of [...Object.keys(since), ...Object.keys(schemas)]) {
    if (own(commands, name) === undefined) problems.push(`since or schemas names '${name}', which is not a command`);
  }
  for (const [name, value] of Object.entries(since)) {
    if (!isVersion(value, 1)) problems.push(`since.${name} must be from 1 to version, which is ${version}`);
  }
  for (const key of Object.keys(migrate)) {
    if (!isVersion(Number(key), 2)) {
      problems.push(`the key ${key} of migrate must be from 2 to version, which is ${version}`);
    }
  }
  return problems;
}

function parsed(schema: StandardSchemaV1, payload: unknown): unknown {
  const result = schema['~standard'].validate(payload);
  if (result instanceof Promise) {
    result.catch(() => {});
    throw new TypeError('its schema must be synchronous');
  }
  if (result.issues === undefined) return result.value;
  const issues = result.issues.map(({ path = [], message }) => {
    const keys = path.map((segment) => String(typeof segment === 'object' ? segment.key : segment));
    return `${['payload', ...keys].join('.')}: ${message}`;
  });
  throw new TypeError(issues.join('; '));
}

/** Schemas run here, before the log, so members agree even if their defaults and transforms are not deterministic. */
function encodeCommand(command: Message, schemas: SchemaTable, isStrict: boolean): Uint8Array {
  try {
    const { type, payload: given, ...others } = command;
    if (typeof command !== 'object' || Object.keys(others).length > 0) {
      throw new TypeError('it must be { type, payload }');
    }
    const schema = own(schemas, type);
    const payload = schema === undefined ? given : parsed(schema, given);
    checkValue(payload, 'payload', { isStrict });
    return encode({ type, payload });
  } catch (cause) {
    throw new RaftError('RAFT_INVALID_COMMAND', `the command is invalid: ${(cause as Error).message}`, { cause });
  }
}

/** Encodes a command, query or result between a client and a node. It runs no schema, because the node does. */
function encodeRemote(value: unknown, isStrict: boolean): Uint8Array {
  try {
    // A result passes as well, because it has been checked as a whole.
    checkValue((value as Message | null)?.payload, 'payload', { isStrict });
    return encode(value);
  } catch (cause) {
    throw invalidCall(cause);
  }
}

/** Repeats the sender's check, because a few bytes can describe a sparse array or shared values of any size. */
function decodeRemote(bytes: Uint8Array): Message {
  try {
    const value = decodeCall<Message>(bytes);
    checkValue(value?.payload, 'payload', { isStrict: false });
    return value;
  } catch (cause) {
    throw invalidCall(cause);
  }
}

function invalidCall(cause: unknown): RaftError {
  return new RaftError('RAFT_INVALID_COMMAND', `the call is invalid: ${(cause as Error).message}`, { cause });
}

/**
 * Makes a state machine from plain functions. It brings snapshots, a digest, and a codec for `Map`, `Set`, `Date`, `BigInt`
 * and bytes.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, listing all problems of the definition
 */
export function defineStateMachine<S extends object, C, Q = unknown, V = unknown, Name extends string = string>(
  definition: Definition<S, C, Q, V, Name>,
): DefinedStateMachine<C, Q, V> {
  const untyped = definition as AnyDefinition<S>;
  const schemas = (definition.schemas ?? {}) as SchemaTable;
  const problems = problemsOf(untyped, schemas);
  if (problems.length > 0) {
    throw new RaftError('RAFT_INVALID_CONFIG', `invalid state machine: ${problems.join('; ')}`, {
      details: { problems },
    });
  }
  const isStrict = isStrictAt(definition, 1);
  const remote: Codec<unknown> = {
    encode: (value) => encodeRemote(value, isStrict),
    decode: decodeRemote,
    encodesAnyValue: true,
  };
  return {
    ...(definition.module !== undefined && { module: definition.module }),
    create: () => ({
      stateMachine: new Machine(untyped),
      codec: {
        encode: (command) => encodeCommand(command, schemas, isStrict),
        decode,
        requests: { inPlaceOf: decode, decode: decodeRemote },
        remote,
      },
      resultCodec: { encode, decode },
    }),
    client: (node) =>
      ({
        apply: (type: string, payload?: unknown, options?: ApplyOptions) => node.apply({ type, payload }, options),
        read: (type: string, payload?: unknown, options?: ReadOptions) => node.read({ type, payload }, options),
      }) as Client<C, Q, V>,
  };
}
