import { RaftError } from '@raft/core';
import type { JsonValue, KvEntry } from '@raft/kv';
import { type Command, Option } from 'commander';
import { numberFromZero, wholeMilliseconds, wholeNumber } from '../arguments.js';
import { jsonArgument } from '../json-argument.js';
import { checkLease, keys, type MapUse, untilInterrupted, type Value, withMap } from '../map.js';
import { printable } from '../output/terminal.js';
import type { Shell } from '../shell.js';
import { addImportCommand } from './kv-import.js';
import { addLimitsCommand } from './kv-limits.js';

interface PutFlags {
  readonly ttl?: number;
  readonly lease?: string;
  readonly ifVersion?: number;
  readonly string: boolean;
}

interface DeleteFlags {
  readonly prefix: boolean;
  readonly ifVersion?: number;
}

interface ListFlags {
  readonly limit?: number;
  readonly revision?: number;
}

interface WatchFlags {
  readonly prefix: boolean;
  readonly from?: number;
  readonly initial: boolean;
}

/** An entry or event as JSON, which has no bytes. */
function plain<T extends { readonly value?: Value | undefined }>(holder: T): T {
  if (!(holder.value instanceof Uint8Array)) return holder;
  return { ...holder, value: Buffer.from(holder.value).toString('base64'), encoding: 'base64' };
}

/** A string as it is, so that a shell can use it. */
function textOf({ value }: { readonly value?: Value | undefined }): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function mismatch(key: string, current: KvEntry<Value> | null): RaftError {
  const is = current === null ? 'is absent' : `has version ${current.version}`;
  return new RaftError('RAFT_COMMAND_REJECTED', `the key '${key}' ${is}; nothing was changed`);
}

/** For a dry run: rejects an invalid key, and a version that differs. */
async function checkKey({ kv, call }: MapUse, key: string, version: number | undefined): Promise<void> {
  const current = await kv.get(key, call);
  if (version !== undefined && version !== (current?.version ?? 0)) throw mismatch(key, current);
}

async function get(
  { kv, call, invocation }: MapUse,
  key: string,
  flags: Pick<ListFlags, 'revision'>,
): Promise<undefined> {
  const entry = await kv.get(key, { ...call, ...flags });
  if (entry === null) throw new RaftError('RAFT_VALIDATION', `there is no key '${key}'`);
  if (!invocation.print.data('entry', plain(entry))) invocation.io.out(`${textOf(plain(entry))}\n`);
}

async function put(use: MapUse, key: string, value: Value, { ttl, lease, ifVersion }: PutFlags): Promise<undefined> {
  const { kv, call, invocation } = use;
  const check = () => Promise.all([checkKey(use, key, ifVersion), lease !== undefined && checkLease(use, lease)]);
  if (await use.isDryWrite(`set '${key}'`, check)) return;
  const options = { ...call, ...(ttl !== undefined && { ttlMs: ttl }), ...(lease !== undefined && { lease }) };
  const written = await (ifVersion === undefined
    ? kv.set(key, value, options)
    : kv.cas(key, { version: ifVersion }, value, options));
  if (!written.ok) throw mismatch(key, written.current);
  const { version, existed } = written;
  invocation.print.one('written', { key, version, existed }, `${existed ? 'updated' : 'created'}, version ${version}`);
}

async function del(use: MapUse, key: string, { prefix, ifVersion }: DeleteFlags): Promise<undefined> {
  const { kv, call, invocation } = use;
  const report = (deleted: number, index: number): undefined =>
    void invocation.print.one('deleted', { deleted, index }, `deleted ${keys(deleted)}`);
  if (prefix) {
    const what = `delete all keys that begin with '${key}' (${keys(await kv.count(key, call))})`;
    if ((await use.isDryWrite(what)) || !(await invocation.confirms(what))) return;
    const { deleted, index } = await kv.deleteRange({ prefix: key }, call);
    return report(deleted, index);
  }
  if (await use.isDryWrite(`delete '${key}'`, () => checkKey(use, key, ifVersion))) return;
  const written = await kv.delete(key, { ...call, ...(ifVersion !== undefined && { expect: { version: ifVersion } }) });
  if (!written.ok) throw mismatch(key, written.current);
  return report(Number(written.existed), written.index);
}

async function list({ kv, call, invocation }: MapUse, prefix: string, flags: ListFlags): Promise<undefined> {
  const { limit = Number.POSITIVE_INFINITY, revision = await kv.revision(call) } = flags;
  const entries: KvEntry<Value>[] = [];
  for await (const entry of kv.scan({ prefix, revision, limit: Math.min(limit, 10_000) }, call)) {
    if (entries.push(plain(entry)) === limit) break;
  }
  invocation.print.rows('entries', entries, {
    columns: { key: ({ key }) => key, version: ({ version }) => version, value: textOf },
    wide: { lease: ({ lease }) => lease },
  });
}

function watch({ kv, call, invocation }: MapUse, key: string, { prefix, ...start }: WatchFlags): Promise<undefined> {
  const { io, print } = invocation;
  return untilInterrupted(io, async () => {
    for await (const event of kv.watch({ ...(prefix ? { prefix: key } : { key }), ...start, ...call })) {
      const value = event.type === 'put' ? `  ${textOf(plain(event))}` : '';
      if (print.isStructured) print.item(plain(event));
      else io.out(`${printable(`${event.version}  ${event.type}  ${event.key}${value}`)}\n`);
    }
  });
}

/** Commands for the keys of the replicated map. */
export function addKvCommands(program: Command, { io, act }: Shell): void {
  const kv = program.command('kv').description('read, write and watch the keys of the replicated map');
  const revision = (): Option =>
    new Option('--revision <index>', 'read the state at this past revision').argParser(wholeNumber);
  const ifVersion = (): Option =>
    new Option('--if-version <version>', 'only if the key has this version; 0 is absent').argParser(numberFromZero);
  kv.command('get')
    .argument('<key>')
    .addOption(revision())
    .description('print the value of a key')
    .action(
      act((key: string, flags: ListFlags, command: Command) => withMap(command, io, (use) => get(use, key, flags))),
    );
  kv.command('put')
    .argument('<key>')
    .argument('<value>', 'JSON, or else a string')
    .option('--string', 'the value is a string, even if it looks like JSON', false)
    .addOption(new Option('--ttl <duration>', 'delete the key after this time').argParser(wholeMilliseconds))
    .addOption(new Option('--lease <id>', 'delete the key when this lease ends').conflicts('ttl'))
    .addOption(ifVersion())
    .description('set a key')
    .action(
      act(async (key: string, text: string, flags: PutFlags, command: Command) => {
        const value = flags.string ? text : ((await jsonArgument('value', text)) as JsonValue);
        return withMap(command, io, (use) => put(use, key, value, flags));
      }),
    );
  kv.command('del')
    .argument('<key>')
    .option('--prefix', 'delete all keys that begin with it, after a confirmation', false)
    .addOption(ifVersion().conflicts('prefix'))
    .description('delete a key')
    .action(
      act((key: string, flags: DeleteFlags, command: Command) => withMap(command, io, (use) => del(use, key, flags))),
    );
  kv.command('list')
    .argument('[prefix]', 'default: all keys', '')
    .option('--limit <count>', 'list at most this many', wholeNumber)
    .addOption(revision())
    .description('list keys with their values, as of one revision')
    .action(
      act((prefix: string, flags: ListFlags, command: Command) =>
        withMap(command, io, (use) => list(use, prefix, flags)),
      ),
    );
  kv.command('watch')
    .argument('<key>')
    .option('--prefix', 'watch all keys that begin with it', false)
    .option('--from <revision>', 'start at this revision, inclusive', wholeNumber)
    .addOption(new Option('--initial', 'start with the current values').default(false).conflicts('from'))
    .description('print changes until Ctrl-C')
    .action(
      act((key: string, flags: WatchFlags, command: Command) => withMap(command, io, (use) => watch(use, key, flags))),
    );
  addLimitsCommand(kv, { io, act });
  addImportCommand(kv, { io, act });
}
