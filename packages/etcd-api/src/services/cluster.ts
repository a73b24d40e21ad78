import { setTimeout as sleep } from 'node:timers/promises';
import { hostAndPort } from '@raft/base/helpers';
import { type Backend, idOf } from '../backend.js';
import { type Context, type Methods, unary } from './method.js';

export function clusterMethods(context: Context): Methods {
  const { backend } = context;
  const { node } = backend;
  return {
    // As in etcd 3.5, it needs no user: Patroni lists the members before it logs in.
    'Cluster/MemberList': unary(context, ['read', 'MemberListRequest', 'MemberListResponse'], async (request) => {
      const { urls } = await backend.read({ op: 'clientUrls' }, request.linearizable ? 'linearizable' : 'local');
      const members = node.clusterInfo().nodes.map(({ id, address, port, suffrage }) => ({
        ID: idOf(id),
        name: id,
        peerURLs: [`raft://${hostAndPort(address, port)}`],
        clientURLs: urls.filter(([member]) => member === id).map(([, url]) => url),
        isLearner: suffrage === 'learner',
      }));
      return { header: backend.header(0), members };
    }),
  };
}

/**
 * Catches up, so that serializable reads outlast a later loss of the quorum, and records this member's client URL, if
 * it has one, for every member's list. Tries until it succeeds or `signal` aborts.
 */
export async function advertise(backend: Backend, url: string | undefined, signal: AbortSignal): Promise<void> {
  const { node } = backend;
  const member = node.nodeId;
  while (!signal.aborted) {
    try {
      if (node.state === 'running' && node.leader !== null) {
        const { urls } = await backend.read({ op: 'clientUrls' }, 'linearizable');
        if (url === undefined || new Map(urls).get(member) === url) return;
        await backend.write({ op: 'advertise', member, url, members: node.clusterInfo().nodes.map(({ id }) => id) });
        return;
      }
    } catch {
      // Requests report the same problem to clients.
    }
    await sleep(100, undefined, { ref: false });
  }
}
