import { readFile } from 'node:fs/promises';
import { invalidArgument, viaProxy } from '@raft/base/helpers';
import { reduceError } from '@raft/base/internal';
import { RaftError } from '@raft/core';
import { etcdClient } from '@raft/discovery-etcd/internal';
import type { Etcd3, IKeyValue, IOptions } from 'etcd3';
import type { Io } from './io.js';
import { textOf } from './text.js';

export interface SourceFlags {
  readonly fromEtcd: string;
  readonly prefix?: string;
  readonly etcdCacert?: string;
  readonly etcdCert?: string;
  readonly etcdKey?: string;
}

const pageKeys = 500;
const timeoutMs = 60_000;

/** The etcd cluster that an import reads. */
export class EtcdSource {
  readonly #client: Etcd3;
  readonly #url: string;
  readonly #range: { readonly key: Buffer; readonly range_end: Buffer };

  private constructor(client: Etcd3, url: string, range: { readonly key: Buffer; readonly range_end: Buffer }) {
    this.#client = client;
    this.#url = url;
    this.#range = range;
  }

  static async open(flags: SourceFlags, env: Io['env']): Promise<EtcdSource> {
    const { fromEtcd: url, prefix } = flags;
    if (!/^https?:\/\/[^\s/@]+:\d+\/?$/.test(url)) {
      throw invalidArgument('--from-etcd must be a URL such as http://127.0.0.1:2379');
    }
    const [username, ...password] = env.ETCDCTL_USER?.split(':') ?? [];
    const credentials = await credentialsOf(flags);
    const { Etcd3, Range } = await import('etcd3');
    const options: IOptions = {
      hosts: url.replace(/\/$/, ''),
      grpcOptions: { 'grpc.max_receive_message_length': -1 },
      defaultCallOptions: () => ({ deadline: Date.now() + timeoutMs }),
      ...(credentials && { credentials }),
      ...(username && { auth: { username, password: env.ETCDCTL_PASSWORD ?? password.join(':') } }),
    };
    const client = etcdClient(Etcd3, options, import.meta.url);
    const { start, end } = prefix ? Range.prefix(prefix) : { start: Buffer.of(0), end: Buffer.of(0) };
    return new EtcdSource(client, url, { key: start, range_end: end });
  }

  async count(): Promise<{ readonly revision: number; readonly count: number }> {
    const { header, count } = await this.#answer(this.#client.kv.range({ ...this.#range, count_only: true }));
    return { revision: Number(header.revision), count: Number(count) };
  }

  async *pages(revision: number): AsyncGenerator<readonly IKeyValue[], void> {
    for (let { key } = this.#range, more = true; more;) {
      const page = await this.#answer(this.#client.kv.range({ ...this.#range, key, revision, limit: pageKeys }));
      const last = page.kvs.at(-1);
      if (last === undefined) return;
      yield page.kvs;
      key = Buffer.concat([last.key, Buffer.of(0)]);
      more = page.more;
    }
  }

  /** The time that a lease was granted for; null if it has ended. */
  async ttlMsOf(lease: string): Promise<number | null> {
    const { TTL, grantedTTL } = await this.#answer(this.#client.leaseClient.leaseTimeToLive({ ID: lease }));
    return Number(TTL) < 0 ? null : Math.max(1, Number(grantedTTL)) * 1_000;
  }

  close(): void {
    this.#client.close();
  }

  #answer<T>(request: Promise<T>): Promise<T> {
    return request.catch((cause: Error) => {
      const next = /compacted/.test(cause.message)
        ? 'Import again, with its compaction paused'
        : 'Check --from-etcd, the --etcd-… certificates and ETCDCTL_USER';
      const where = this.#url + viaProxy(this.#url);
      throw new RaftError('RAFT_CONNECTION_FAILED', `cannot read etcd at ${where}: ${cause.message}. ${next}`, {
        cause: reduceError(cause),
      });
    });
  }
}

async function credentialsOf({
  fromEtcd,
  etcdCacert,
  etcdCert,
  etcdKey,
}: SourceFlags): Promise<IOptions['credentials']> {
  if ((etcdCacert ?? etcdCert ?? etcdKey) === undefined) return undefined;
  if (!fromEtcd.startsWith('https:')) {
    throw invalidArgument('certificates for etcd need an https:// URL in --from-etcd');
  }
  if (etcdCacert === undefined || (etcdCert === undefined) !== (etcdKey === undefined)) {
    throw invalidArgument('give --etcd-cacert alone, or with both --etcd-cert and --etcd-key');
  }
  const read = async (file: string): Promise<Buffer> => {
    const bytes = await readFile(file).catch((error: Error) => {
      if (file.includes('PRIVATE KEY')) throw invalidArgument('give the path of a file, and not the key itself');
      throw invalidArgument(`cannot read ${file}: ${error.message}`);
    });
    return Buffer.from(textOf(bytes, file));
  };
  const own = etcdCert && etcdKey && { certChain: await read(etcdCert), privateKey: await read(etcdKey) };
  return { rootCertificate: await read(etcdCacert), ...own };
}
