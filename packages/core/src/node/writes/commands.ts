import { CommandRejected, EntryType, type Proposal, RaftError } from '@raft/base';
import {
  type CommandNeeds,
  commandTypeOf,
  isBytes,
  isLogForm,
  isMethod,
  isPlain,
  nameAndCodeOf,
  neededVersionOf,
  type ReceivedCommand,
  sharesMemory,
  toLogForm,
  validateWith,
  wholeMachine,
} from '@raft/base/internal';
import { commandBytesOf } from '../../log/session-entry.js';
import type { NodeCode } from '../config/node-code.js';
import type { NodeContext } from '../context/context.js';
import { tooLarge } from '../loop/error-factories.js';

type CommandOptions<C> = NodeContext<C>['options'];

/** A throw is how `validate` rejects a command, but from `versionOf` it is a mistake that the error must name. */
const inVersionOf = 'versionOf() of the state machine failed on it: ';
const withoutApply =
  'the state machine has no apply(), so it takes no commands: see docs/reference/state-machines.md#a-class';

/** A valid command as it was at its call. The caller may change `original` while the command waits or is retried. */
export class EncodedCommand {
  constructor(
    readonly original: unknown,
    readonly data: Uint8Array,
    readonly needs: number | CommandNeeds,
  ) {}
}

/** A caller's command as it is to be proposed: see `MachineHooks.prepare`. */
export function prepared<C>(command: C, { hooks }: CommandOptions<C>): C {
  return hooks.prepare === undefined ? command : (hooks.prepare(command) as C);
}

/** Encodes a command, and rejects one that is too large. The bytes may still be the caller's: see `sharesMemory`. */
export function encodeCommand<C>(command: C, options: CommandOptions<C>): Uint8Array {
  const { codec, hooks, maxCommandBytes, maxLargeCommandBytes } = options;
  const data = sharesMemory(codec) ? codec.encode(command) : toLogForm(command, hooks, maxCommandBytes);
  if (!isBytes(data)) {
    throw new RaftError('RAFT_INVALID_COMMAND', "the codec's encode() must return a Uint8Array or a Buffer");
  }
  if (data.length <= maxCommandBytes) return data;
  const limit = hooks.isLargeCommand?.(command) === true ? maxLargeCommandBytes : maxCommandBytes;
  if (data.length > limit) throw tooLarge(data.length, limit);
  return data;
}

/** Returns the bytes that a client sent if they are already in the log's form. Otherwise encodes the command again. */
export function bytesToPropose<C>(received: ReceivedCommand<C>, options: CommandOptions<C>): Uint8Array {
  // Copy the bytes, because the codec may reuse its buffer when the command is validated.
  if (sharesMemory(options.codec)) return Buffer.from(encodeCommand(received.command, options));
  const isFit = isLogForm(received, options.hooks) && received.bytes!.length <= options.maxCommandBytes;
  return isFit ? received.bytes! : encodeCommand(received.command, options);
}

/** Whether `checkCommand` has nothing to check. */
export function acceptsEveryCommand<C>({ stateMachine, code }: CommandOptions<C>): boolean {
  if (!isMethod(stateMachine.apply) || isMethod(stateMachine.validate) || isMethod(stateMachine.versionOf))
    return false;
  return code.own.commandTypes?.[wholeMachine] === undefined;
}

/**
 * Runs the state machine's `validate` on a command as `apply` would get it. Returns the version and command type that
 * every member must support.
 */
export function checkCommand<C>(original: C, data: Uint8Array, options: CommandOptions<C>): number | CommandNeeds {
  if (acceptsEveryCommand(options)) return 1;
  const { codec, stateMachine, hooks, code } = options;
  if (!isMethod(stateMachine.apply)) throw new RaftError('RAFT_INVALID_COMMAND', withoutApply);
  const listsTypes = code.own.commandTypes?.[wholeMachine] !== undefined;
  let prefix = '';
  try {
    const ofPart = hooks.check?.(original) as CommandNeeds | undefined;
    if (ofPart !== undefined) return known(ofPart, code);
    // In the common case, skip the round trip through the codec. `apply` checks the version again.
    if (!isMethod(stateMachine.validate) && !listsTypes && !sharesMemory(codec) && isPlain(original)) {
      prefix = inVersionOf;
      return neededVersionOf(stateMachine, original);
    }
    // A copy, because `decode` may keep or modify its input.
    const command = codec.decode(Buffer.from(data));
    validateWith(stateMachine, command);
    prefix = inVersionOf;
    const version = neededVersionOf(stateMachine, command);
    prefix = '';
    return listsTypes ? known({ part: wholeMachine, version, type: commandTypeOf(command) }, code) : version;
  } catch (cause) {
    const why = RaftError.from(cause).message;
    const details = { ...(cause instanceof CommandRejected && { reason: cause.reason }), ...nameAndCodeOf(cause) };
    throw new RaftError('RAFT_INVALID_COMMAND', `the command is invalid: ${prefix}${why}`, { cause, details });
  }
}

function known(needs: CommandNeeds, { own }: Pick<NodeCode, 'own'>): CommandNeeds {
  const { part, type } = needs;
  const types = own.commandTypes?.[part];
  if (types === undefined || (type !== undefined && types.includes(type))) return needs;
  const what = type === undefined ? 'it has no type, which' : `its type is '${type}', and`;
  throw new Error(`${what} must be one of: ${types.join(', ')}`);
}

/** The size of a proposed command, without its session header. */
export function commandBytes({ data, type }: Proposal): number {
  return type === EntryType.session ? commandBytesOf(data) : data.length;
}

/**
 * The size limit in bytes of a command with the `urgent` option, including its session header. It is small, because
 * urgent commands overtake others and may use the memory and queue space that is held in reserve. The claim of a cron
 * tick must fit.
 */
export const maxUrgentBytes = 4_096;

/**
 * The largest forwarded batch of urgent commands, in bytes, for which a leader of any release may use its whole memory
 * reserve.
 */
export const smallBatchBytes: number = 16 * 1_024;
