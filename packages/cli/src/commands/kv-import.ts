import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { maxKeyBytes } from '@raft/kv';
import { type EtcdFailed, type EtcdPut, textOfBytes, writeEtcd } from '@raft/kv/etcd';
import { writeInParts } from '@raft/kv/internal';
import type { Command } from 'commander';
import type { IKeyValue } from 'etcd3';
import { EtcdSource, type SourceFlags } from '../etcd-source.js';
import { chunksOf, linesOf, nameOfInput } from '../input.js';
import { Invocation } from '../invocation.js';
import { keys, type MapUse, withMap } from '../map.js';
import { barOf } from '../output/progress.js';
import type { Shell } from '../shell.js';
import { textsOf } from '../text.js';
import { readExport } from '../values/export-file.js';
import { quotedKey, warnOfLongKeys } from '../values/imported-sizes.js';
import { jsonSlack, readableBytes, SizeLimit } from '../values/size-limit.js';
import { batchKeys, batchLength, importPairs } from './kv-export.js';

class Copy {
  copied = 0;
  /** Keys whose lease ended in etcd during the copy. */
  expired = 0;
  /** How many keys are too long for the map's own clients, and the first of them. */
  readonly long = { count: 0, first: '' };
  /** Whether each lease was still alive in etcd. */
  readonly leases = new Map<string, boolean>();
  readonly #batch: EtcdPut[] = [];
  #length = 0;
  readonly #source: EtcdSource;
  readonly #use: MapUse;

  constructor(source: EtcdSource, use: MapUse) {
    this.#source = source;
    this.#use = use;
  }

  async add({ key, value, lease }: IKeyValue): Promise<void> {
    if (lease !== '0' && !this.leases.has(lease)) this.leases.set(lease, await this.#copyLease(lease));
    if (this.leases.get(lease) === false) {
      this.expired++;
      return;
    }
    if (key.length > maxKeyBytes && this.long.count++ === 0) this.long.first = key.toString();
    const text = textOfBytes(value);
    const length = key.length + text.length;
    if (this.#batch.length === batchKeys || this.#length + length > batchLength) await this.flush();
    this.#length += length;
    this.#batch.push({
      op: 'put',
      key: key.toString('latin1'),
      text,
      lease: lease === '0' ? '' : lease,
      previous: false,
    });
  }

  async flush(): Promise<void> {
    this.#length = 0;
    await writeInParts(this.#batch.splice(0), (part) => this.#write(part));
  }

  async #write(success: readonly EtcdPut[]): Promise<void> {
    const { node, call } = this.#use;
    const result = await writeEtcd(node, { op: 'txn', compare: [], success, failure: [] }, call).catch((error) => {
      if (!(error instanceof RaftError) || error.code !== 'RAFT_COMMAND_TOO_LARGE') throw error;
      const message = `the key ${quotedKey(success[0]!.key)} does not fit into a command: ${error.message}. Then import again`;
      throw new RaftError(error.code, message, { cause: error });
    });
    if (!isFailed(result)) this.copied += success.length;
    else if (result.failure !== 'leaseNotFound') throw refusal(result, success[0]!.key);
    // A lease has ended since it was copied.
    else if (success.length === 1) this.expired++;
    else for (const put of success) await this.#write([put]);
  }

  /** With its id, so that its holder can go on renewing it here. One from an earlier import is renewed. */
  async #copyLease(lease: string): Promise<boolean> {
    const ttlMs = await this.#source.ttlMsOf(lease);
    if (ttlMs === null) return false;
    const { node, call } = this.#use;
    const granted = await writeEtcd(node, { op: 'grant', lease, ttlMs }, call);
    if (isFailed(granted)) await writeEtcd(node, { op: 'keepAlive', lease }, call);
    return true;
  }
}

const isFailed = (result: object): result is EtcdFailed => 'failure' in result;

const failureCodes: Partial<Record<EtcdFailed['failure'], RaftError['code']>> = {
  permissionDenied: 'RAFT_FORBIDDEN',
  limitExceeded: 'RAFT_LIMIT_EXCEEDED',
};

function refusal({ failure }: EtcdFailed, key: string): RaftError {
  const code = failureCodes[failure] ?? 'RAFT_COMMAND_REJECTED';
  return new RaftError(code, `the map has rejected the keys from '${key}' on: ${failure}`);
}

async function importKeys(use: MapUse, source: EtcdSource, flags: SourceFlags): Promise<undefined> {
  const { kv, call, invocation } = use;
  if (kv.prefix !== '') throw invalidArgument('an import from etcd keeps whole keys: use --prefix, and no namespace');
  const { revision, count } = await source.count();
  const what = `copy ${keys(count)} from ${flags.fromEtcd}`;
  if (await use.isDryWrite(what)) return;
  const existing = await kv.count(flags.prefix, call);
  const overwrite = `${what} into a map that has ${keys(existing)} there, and replace those of the same name`;
  if (existing > 0 && !(await invocation.confirms(overwrite))) return;
  const copy = new Copy(source, use);
  try {
    for await (const page of source.pages(revision)) {
      for (const pair of page) await copy.add(pair);
      await copy.flush();
      invocation.io.progress(`${barOf((copy.copied + copy.expired) / count)}  ${copy.copied} of ${keys(count)}`);
    }
    invocation.io.progress('');
  } catch (error) {
    invocation.io.progress('');
    invocation.io.noteLine(`${copy.copied} of ${keys(count)} were copied; the import can be repeated`);
    throw error;
  }
  const { copied, expired, long } = copy;
  if (long.count > 0) warnOfLongKeys(invocation.io, long.count, long.first);
  const leases = [...copy.leases.values()].filter(Boolean).length;
  const skipped = expired === 0 ? '' : `; skipped ${keys(expired)} whose lease had ended`;
  const text = `copied ${keys(copied)} as of etcd's revision ${revision}${skipped}`;
  invocation.print.one('imported', { copied, leases, expired, revision }, text);
}

export function addImportCommand(kv: Command, { io, act }: Shell): void {
  kv.command('import')
    .argument('[file]', 'what `raft kv export` has printed; - is standard input')
    .option('--from-etcd <url>', 'such as http://127.0.0.1:2379; ETCDCTL_USER=name:password logs in')
    .option('--prefix <prefix>', 'only the keys that begin with it (default: all keys)')
    .option('--etcd-cacert <file>', "the authority of etcd's certificate")
    .option('--etcd-cert <file>', 'a client certificate for etcd')
    .option('--etcd-key <file>', 'its private key')
    .description('copy the keys of an export, or the keys and leases of an etcd cluster')
    .action(
      act(async (file: string | undefined, flags: SourceFlags, command: Command) => {
        const { prefix = '', ...etcdFlags } = flags;
        if (file === undefined ? flags.fromEtcd === undefined : Object.keys(etcdFlags).length > 0) {
          throw invalidArgument('give either a file, or --from-etcd and its options');
        }
        if (file !== undefined) {
          const limit = new SizeLimit(Invocation.of(command, io));
          const lines = linesOf(
            textsOf(chunksOf(file, io), `nothing was sent: ${nameOfInput(file)}`),
            async (line, bytes) => {
              // The prefix may leave this line out, and then its size does not matter.
              if (prefix !== '' && bytes <= readableBytes()) return;
              await limit.check(`line ${line} of ${nameOfInput(file)}`, bytes, 2 * jsonSlack);
            },
          );
          const { pairs: all, sequence } = await readExport(lines, nameOfInput(file));
          const pairs = all.filter(({ key }) => key.startsWith(prefix));
          return withMap(command, io, (use) => importPairs(use, { pairs, sequence }, nameOfInput(file)));
        }
        const source = await EtcdSource.open(flags, io.env);
        try {
          return await withMap(command, io, (use) => importKeys(use, source, flags));
        } finally {
          source.close();
        }
      }),
    );
}
