/** Connects the application's thread: to the member of its directory, or to members on other machines. */

import cluster from 'node:cluster';
import { clearInterval, setInterval } from 'node:timers';
import { MessageChannel } from 'node:worker_threads';
import { type Client, type LocalClient, localClient } from '@raft/client/carrier';
import type { Codec, Logger } from '@raft/core';
import { fingerprintOf, type Profile } from '../directory/profile.js';
import { readRecord } from '../directory/record.js';
import type { JoinAsClient } from '../join-options.js';
import { localDial, type OwnMember } from '../local/dial.js';
import { patientReport } from '../member/until-current.js';
import type { MemberPlan, Route } from '../thread/protocol.js';
import type { Thread } from './thread.js';

/**
 * Returns the summary of this process's settings that a running member compares with its own. It is reused from the
 * directory's `member.json` if the options are equal; otherwise the thread loads the configuration.
 */
export async function profileFor(plan: MemberPlan, thread: Thread): Promise<Profile | null> {
  const recorded = readRecord(plan.dir);
  if (recorded?.fingerprint === fingerprintOf(plan)) return recorded;
  const { id, hasStateMachine } = plan.hello;
  // The id or the kind of state machine differs from the record. A running member rejects that from the `Hello` frame
  // alone, so there is no need to load the configuration.
  if (recorded && ((id ?? recorded.id) !== recorded.id || hasStateMachine === (recorded.module === null))) return null;
  thread.send({ type: 'describe' });
  return new Promise((resolve) => thread.once('described', resolve));
}

export function connectLocally(
  { dir, hello }: MemberPlan,
  profile: Profile | null,
  thread: Thread,
  codec: Codec<unknown> | undefined,
  logger: Logger | undefined,
): Pick<LocalClient, 'client' | 'connected'> {
  let isServing = false;
  let wasServedElsewhere = false;
  let obstacle: string | null = null;
  const own: OwnMember = {
    connect() {
      if (!isServing) return undefined;
      const { port1, port2 } = new MessageChannel();
      thread.send({ type: 'connect', port: port1 }, port1);
      return port2;
    },
    contend: () => thread.send({ type: 'contend' }),
    wasServedElsewhere: () => wasServedElsewhere,
    waitsFor(why) {
      obstacle = why;
    },
    async prepare() {
      const isStopping = (): boolean => client.holdings.stopping.aborted;
      if (isStopping()) return false;
      await thread.prepare();
      if (isStopping()) return false;
      thread.send({ type: 'appointed' });
      return true;
    },
  };
  const dial = localDial(
    dir,
    {
      ...hello,
      ...(profile && { profile }),
      code: thread.code ?? null,
      pid: process.pid,
      ...(cluster.isWorker && { primary: process.ppid }),
    },
    own,
  );
  const { client, connected, redial } = localClient(`the member in ${dir}`, dial, codec);
  thread.on('serving', () => {
    isServing = true;
    redial();
  });
  thread.on('servedElsewhere', () => {
    wasServedElsewhere = true;
  });
  thread.on('yielded', () => {
    isServing = false;
  });
  // Report only waits for another process. The thread itself reports waits for the store and the cluster.
  const waiting = patientReport((why) => {
    if (logger !== undefined) logger.warn({}, why);
    else if (!profile?.isSilent) process.stderr.write(`${why}\n`);
  });
  const timer = setInterval(() => {
    if (client.holdings.hasEnded) clearInterval(timer);
    else if (obstacle !== null && !isServing) waiting(() => `waiting for the member in ${dir}: ${obstacle}`);
  }, 500).unref();
  return { client, connected: connected.finally(() => clearInterval(timer)) };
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

export function routeOf({ endpoints }: Client, { token, tls }: JoinAsClient): Route {
  const current = tls !== undefined && 'current' in tls ? tls.current : tls;
  const fields = ['ca', 'cert', 'key', 'servername'] as const;
  // Send PEM as text, because a `Buffer` would reach the thread as a `Uint8Array`.
  const texts = fields.flatMap((name) => {
    const value = current?.[name];
    return value === undefined ? [] : [[name, Buffer.isBuffer(value) ? value.toString() : value]];
  });
  return {
    endpoints: endpoints.toSorted(),
    token: typeof token === 'function' ? token() : token,
    tls: current && Object.fromEntries(texts),
  };
}
