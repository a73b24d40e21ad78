import { clearInterval, setInterval } from 'node:timers';
import type { MessagePort } from 'node:worker_threads';
import { RaftError } from '@raft/base';
import type { MemberParts } from '../member/start.js';
import { LeaseConnection, loadClient } from './lease-connection.js';
import { LeaseKeeper } from './lease-keeper.js';
import {
  catchUpWith,
  type Stamped,
  sendable,
  type ThreadData,
  type ToHost,
  type ToThread,
  timeOf,
} from './protocol.js';

/** Renews the application's leases, and runs the member if this process gets the store. Calls `ended` after `stop`. */
export async function serveHost(
  host: MessagePort,
  data: ThreadData,
  parts: MemberParts,
  ended: () => void,
): Promise<void> {
  const tell = (message: ToHost): void => host.postMessage(message);
  const fail = (error: unknown): void => tell({ type: 'failed', error: sendable(error) });

  const { plan } = data;
  const member = 'dir' in plan ? new (await import('./member.js')).Member(plan, data, tell, parts) : undefined;
  // Load the client now, because a deploy may remove its files before the first lease needs it.
  if (member === undefined) await loadClient();
  const connection = new LeaseConnection(plan, member, () => tell({ type: 'needsRoute' }));
  const leases = new LeaseKeeper(data, connection, tell);

  async function stop(options: Extract<ToThread, { type: 'stop' }>['options']): Promise<void> {
    const heartbeat = setInterval(() => tell({ type: 'stopping' }), 1_000).unref();
    await leases.close();
    await member?.stop(options).catch((error: unknown) => {
      tell({ type: RaftError.from(error).code === 'RAFT_TIMEOUT' ? 'hung' : 'failed', error: sendable(error) });
    });
    clearInterval(heartbeat);
    ended();
  }

  const code = await member?.code();

  host.on('message', (message: Stamped) => {
    // The heartbeat is more recent if the message has waited for this thread to load.
    catchUpWith(Math.max(message.hostTime ?? 0, timeOf(data.hostAliveAt)));
    switch (message.type) {
      case 'connect':
        return member?.accept(message.port);
      case 'contend':
        return member?.contend();
      case 'prepare':
        return void member?.prepare().then(() => tell({ type: 'prepared' }), fail);
      case 'describe':
        return void member?.describe().then((profile) => tell({ type: 'described', profile }), fail);
      case 'route':
        return connection.use(message.route);
      case 'renew':
        return leases.renew(message);
      case 'scan':
        return leases.scanSoon();
      case 'forget':
        return leases.forget(message.id);
      case 'appointed':
        return member?.expectTakeover();
      case 'hurry':
        return member?.hurry();
      case 'stop':
        return void stop(message.options);
    }
  });
  tell({ type: 'online', code });
}
