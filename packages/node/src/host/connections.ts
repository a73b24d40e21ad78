/** Connects the application's thread: to the member of its folder, or to members on other machines. */
import { MessageChannel } from 'node:worker_threads';
import { type Client, type LocalClient, localClient } from '@raft/client/carrier';
import type { Codec } from '@raft/core';
import type { JoinAsClient } from '../join-options.js';
import { localDial, type OwnMember } from '../local/dial.js';
import type { Credentials, MemberPlan } from '../thread/protocol.js';
import type { Thread } from './thread.js';

export function connectLocally(
  { dir, hello }: MemberPlan,
  thread: Thread,
  codec: Codec<unknown> | undefined,
): Pick<LocalClient, 'client' | 'connected'> {
  let isServing = false;
  const own: OwnMember = {
    connect() {
      if (!isServing) return undefined;
      const { port1, port2 } = new MessageChannel();
      thread.send({ type: 'connect', port: port1 }, port1);
      return port2;
    },
    contend: () => thread.send({ type: 'contend' }),
    async prepare() {
      const isStopping = (): boolean => client.holdings.stopping.aborted;
      if (isStopping()) return false;
      thread.send({ type: 'prepare' });
      await new Promise<void>((resolve) => thread.once('prepared', resolve));
      return !isStopping();
    },
  };
  const { client, connected, redial } = localClient(`the member in ${dir}`, localDial(dir, hello, own), codec);
  thread.once('serving', () => {
    isServing = true;
    redial();
  });
  return { client, connected };
}

export async function connectRemotely(options: JoinAsClient, codec: Codec<unknown> | undefined): Promise<Client> {
  const { connect } = await import('@raft/client');
  const { endpoints, token, tls, followRestores = false, signal } = options;
  const client = await connect({
    endpoints,
    token,
    tls,
    followRestores,
    ...(signal && { signal }),
    ...(codec && { codec }),
  });
  // `RemoteNode` is the public part of this class.
  return client as Client;
}

export function credentialsOf({ token, tls }: JoinAsClient): Credentials {
  const current = tls !== undefined && 'current' in tls ? tls.current : tls;
  const fields = ['ca', 'cert', 'key', 'servername'] as const;
  // A `Buffer` would arrive as a `Uint8Array`.
  const texts = fields.flatMap((name) => {
    const value = current?.[name];
    return value === undefined ? [] : [[name, Buffer.isBuffer(value) ? value.toString() : value]];
  });
  return { token: typeof token === 'function' ? token() : token, tls: current && Object.fromEntries(texts) };
}
