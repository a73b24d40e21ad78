import { sizeText } from '@raft/base/internal';
import { RaftError } from '@raft/core';
import { KvClient, type KvLimitChanges, type KvLimits, type KvNode, type KvUsage } from '@raft/kv';
import { type Command, Option } from 'commander';
import { bytes, wholeMilliseconds, wholeNumber } from '../arguments.js';
import { keys, type MapUse, withMap } from '../map.js';
import { quotaText } from '../output/sizes.js';
import type { Shell } from '../shell.js';

const kinds = {
  size: { parse: bytes, show: sizeText },
  count: { parse: wholeNumber, show: String },
  duration: { parse: wholeMilliseconds, show: (ms: number) => `${ms / 1_000} s` },
};

interface Limit {
  readonly name: keyof KvLimits;
  readonly flag: string;
  readonly kind: keyof typeof kinds;
  readonly about: string;
}

const limits: readonly Limit[] = [
  { name: 'quotaBytes', flag: 'quota', kind: 'size', about: 'the size above which the map does not grow' },
  { name: 'maxKeysVisited', flag: 'max-keys-visited', kind: 'count', about: 'the most keys that a command may visit' },
  {
    name: 'maxBytesTouched',
    flag: 'max-bytes-touched',
    kind: 'size',
    about: 'the most bytes that a command may compare, parse and return',
  },
  { name: 'historyMaxChanges', flag: 'history-max-changes', kind: 'count', about: 'the most changes in the history' },
  {
    name: 'historyMaxBytes',
    flag: 'history-max-bytes',
    kind: 'size',
    about: 'the most bytes of replaced values in the history',
  },
  {
    name: 'historyMaxAgeMs',
    flag: 'history-max-age',
    kind: 'duration',
    about: 'for how long the history keeps changes',
  },
];

/** Commander would take a null from a parser for a missing value, so `default` stays a word until the flags are read. */
type Flags = Readonly<Record<string, number | 'default' | undefined>>;

function optionOf({ flag, kind, about }: Limit): Option {
  const parse = (text: string): number | 'default' => (text === 'default' ? text : kinds[kind].parse(text));
  return new Option(`--${flag} <${kind}>`, `${about}, or "default"`).argParser(parse);
}

async function usageOf({ kv, call }: MapUse): Promise<KvUsage> {
  return kv.usage(call).catch((error: unknown) => {
    if (RaftError.from(error).code !== 'RAFT_INVALID_COMMAND') throw error;
    const message =
      'the node has no limits to show: its release is older, or its state machine is not the map. Upgrade it';
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { cause: error });
  });
}

/** Rejects a value that is out of range. The client checks a command before it reaches the node, here one that applies nothing. */
function checkChanges(node: KvNode, changes: KvLimitChanges): Promise<void> {
  return new KvClient(Object.create(node, { apply: { value: async () => ({}) } })).setLimits(changes);
}

/** Returns false if nothing was changed. */
async function change(use: MapUse, given: readonly (readonly [Limit, number | 'default'])[]): Promise<boolean> {
  const { kv, node, call, invocation } = use;
  const changes: KvLimitChanges = Object.fromEntries(
    given.map(([{ name }, value]) => [name, value === 'default' ? null : value]),
  );
  const words = given.map(
    ([{ flag, kind }, value]) => `${flag} to ${value === 'default' ? 'its default' : kinds[kind].show(value)}`,
  );
  const what = `set ${words.join(', ')} for the whole cluster`;
  await checkChanges(node, changes);
  const before = await usageOf(use);
  if (await use.isDryWrite(what)) return false;
  const quotaBytes = changes.quotaBytes ?? before.limits.quotaBytes;
  const bytes = before.countedBytes ?? before.bytes;
  const risk =
    quotaBytes > before.limits.quotaBytes
      ? `every member then needs a heap of about ${sizeText(4 * quotaBytes)}`
      : quotaBytes < Math.min(bytes, before.limits.quotaBytes) &&
        `the map takes ${sizeText(bytes)}, so writes that grow it will be rejected`;
  if (risk !== false && !(await invocation.confirms(`${what} (${risk})`))) return false;
  await kv.setLimits(changes, call);
  return true;
}

async function run(use: MapUse, flags: Flags): Promise<undefined> {
  const given = limits.flatMap((limit) => {
    const value = flags[optionOf(limit).attributeName()];
    return value === undefined ? [] : [[limit, value] as const];
  });
  if (given.length > 0 && !(await change(use, given))) return;
  const usage = await usageOf(use);
  const { print, io } = use.invocation;
  if (print.data('limits', usage)) return;
  io.out(
    `the map has ${keys(usage.keys)} and takes ${quotaText(usage.countedBytes ?? usage.bytes, usage.limits.quotaBytes)}\n`,
  );
  print.rows('limits', limits, {
    columns: { limit: ({ flag }) => flag, value: ({ name, kind }) => kinds[kind].show(usage.limits[name]) },
    wide: { meaning: ({ about }) => about },
  });
}

/** `raft kv limits`. */
export function addLimitsCommand(kv: Command, { io, act }: Shell): void {
  const command = kv
    .command('limits')
    .description("show the map's size, quota and limits, or set them for the whole cluster");
  for (const limit of limits) command.addOption(optionOf(limit));
  command.action(act((flags: Flags, self: Command) => withMap(self, io, (use) => run(use, flags))));
}
