import { setTimeout as delay } from 'node:timers/promises';
import { invalidArgument } from '@raft/base/helpers';
import { parseDuration } from '@raft/base/internal';
import type { Held as Lock } from '@raft/coordination';
import { RaftError } from '@raft/core';
import { recipePrefix } from '@raft/kv/internal';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { wholeMilliseconds } from '../arguments.js';
import { ExitCode } from '../exit-codes.js';
import { type Exit, runGuarded } from '../guarded-process.js';
import { type MapUse, withMap } from '../map.js';
import type { Terminal } from '../output/terminal.js';
import { nullIfForbidden, usualReading } from '../recipe-names.js';
import type { Shell } from '../shell.js';

interface LockFlags {
  readonly ttl: number;
  readonly wait?: number;
  readonly killAfter: number;
}

type Held = Pick<Lock, 'signal' | 'token' | 'release'>;

const noteAfterMs = 1_000;
const holderTimeoutMs = 2_000;

function ttlOf(text: string): number {
  const ms = wholeMilliseconds(text);
  if (ms >= 100) return ms;
  throw new InvalidArgumentError('It must be at least 100ms, and should be longer than an election.');
}

const waitOf = (text: string): number => (parseDuration(text, 's') === 0 ? 0 : wholeMilliseconds(text));

/** A clause that names the holder, or nothing if that cannot be read soon: the wait may have ended for lack of a leader. */
async function holderClause({ kv, call }: MapUse, name: string): Promise<string> {
  const first = kv.range({ prefix: recipePrefix('lock', name), limit: 1 }, { ...call, timeoutMs: holderTimeoutMs });
  const holder = (await first.catch(() => null))?.entries[0];
  if (holder === undefined) return '';
  // Anyone may write under the prefix, so no shape is assumed.
  const { value = null } = Object(holder.value);
  const who = (typeof value === 'string' ? value : JSON.stringify(value)).slice(0, 200);
  return `; its holder is ${who}, with the key ${kv.prefix}${holder.key} (docs/guides/operations.md#a-lock-is-stuck)`;
}

async function acquire(use: MapUse, name: string, flags: LockFlags): Promise<Held> {
  const { kv, call } = use;
  const { io } = use.invocation;
  // Loaded on demand, so that other commands start sooner.
  const { lock, tryLock } = await import('@raft/coordination');
  const timer = setTimeout(() => io.noteLine(`waiting for the lock '${name}'`), noteAfterMs);
  try {
    if (flags.wait === 0) {
      const held = await tryLock(kv, name, { ...call, ttlMs: flags.ttl });
      if (held !== null) return held;
      const message = `the lock '${name}' was not acquired: somebody else has it${await holderClause(use, name)}`;
      throw new RaftError('RAFT_COMMAND_REJECTED', message);
    }
    return await lock(kv, name, {
      ...call,
      ttlMs: flags.ttl,
      ...(flags.wait !== undefined && { timeoutMs: flags.wait }),
    });
  } catch (cause) {
    if (call.signal.aborted) {
      throw new RaftError('RAFT_STOPPED', `interrupted while waiting for the lock '${name}'`, { cause });
    }
    const error = RaftError.from(cause).toJSON();
    if (error.code !== 'RAFT_TIMEOUT') throw cause;
    clearTimeout(timer);
    throw RaftError.fromJSON({ ...error, message: `${error.message}${await holderClause(use, name)}` });
  } finally {
    clearTimeout(timer);
  }
}

/**
 * `NAME@NAMESPACE` is also a valid name of its own, which programs lock literally. To exclude them
 * too, this takes both locks, as far as the user may.
 */
async function acquireNamed(use: MapUse, name: string, flags: LockFlags): Promise<Held> {
  const inner = usualReading(use.kv, name);
  if (inner === undefined) return acquire(use, name, flags);
  const started = performance.now();
  const literal = await acquire(use, name, flags).catch(nullIfForbidden);
  const left = flags.wait && { wait: Math.max(1, Math.round(started + flags.wait - performance.now())) };
  const acquiring = acquire({ ...use, kv: inner.kv }, inner.name, { ...flags, ...left });
  if (literal === null) return acquiring;
  try {
    const held = await acquiring.catch(nullIfForbidden);
    if (held === null) return literal;
    const signal = AbortSignal.any([literal.signal, held.signal]);
    return { signal, token: held.token, release: () => held.release().finally(() => literal.release()) };
  } catch (error) {
    await release(literal, use.invocation.io, name, flags);
    throw error;
  }
}

async function runLocked(use: MapUse, name: string, words: readonly string[], flags: LockFlags): Promise<ExitCode> {
  const { io } = use.invocation;
  if (await use.isDryWrite(`take the lock '${name}', and run ${words.join(' ')}`)) return ExitCode.healthy;
  const held = await acquireNamed(use, name, flags);
  let exit: Exit | undefined;
  try {
    exit = await runWith(held, io, name, words, flags);
    // The command's exit code is passed on, although it is none of the CLI's own.
    return held.signal.aborted ? ExitCode.error : (exit.code as ExitCode);
  } finally {
    if (exit?.hasSurvivors) io.noteLine(`processes of the command still run, so the lock '${name}' is left to expire`);
    else await release(held, io, name, flags);
  }
}

async function release(held: Held, io: Terminal, name: string, { ttl }: LockFlags): Promise<void> {
  // The lock ends by itself after its TTL, so a longer wait for the cluster gains nothing.
  const patience = delay(held.signal.aborted ? 0 : Math.min(ttl, 2 ** 31 - 1), undefined, { ref: false });
  await Promise.race([held.release(), patience]).catch((error: unknown) => {
    io.noteLine(`the lock '${name}' was not released, and ends by itself: ${RaftError.from(error).message}`);
  });
}

async function runWith(
  { signal, token }: Held,
  io: Terminal,
  name: string,
  words: readonly string[],
  flags: LockFlags,
): Promise<Exit> {
  signal.throwIfAborted();
  io.signal.throwIfAborted();
  const onLost = (): void => io.noteLine(`the lock '${name}' is lost; ending the command`);
  signal.addEventListener('abort', onLost);
  const env = { RAFT_LOCK_NAME: name, RAFT_LOCK_TOKEN: String(token) };
  const exit = await runGuarded(words, io, { env, signal, killAfterMs: flags.killAfter, drainMs: flags.ttl });
  signal.removeEventListener('abort', onLost);
  return exit;
}

/** Runs a command on one machine at a time. */
export function addLockCommand(program: Command, { io, act }: Shell): void {
  const duration = (flag: string, what: string): Option =>
    new Option(`${flag} <duration>`, what).argParser(wholeMilliseconds);
  program
    .command('lock')
    .usage('[options] <name> -- <command...>')
    .argument('<name>')
    .argument('<command...>', 'a program and its arguments; it gets the fencing token as RAFT_LOCK_TOKEN')
    .addOption(duration('--ttl', 'how long others wait if this process dies').argParser(ttlOf).default(10_000, '10s'))
    .addOption(
      duration('--wait', 'give up if the lock is not free by then; 0 is at once (default: never)').argParser(waitOf),
    )
    .addOption(duration('--kill-after', 'from SIGTERM to SIGKILL when the lock is lost').default(2_000, '2s'))
    .description('run a command while holding a lock, and exit with its code')
    .action(
      act((name: string, words: string[], flags: LockFlags, command: Command) => {
        if (name === '' || words[0] === '') {
          throw invalidArgument('the name of the lock and the command must not be empty');
        }
        return withMap(command, io, (use) => runLocked(use, name, words, flags));
      }),
    );
}
