import type { Caller } from '../auth/caller.js';
import type { Backend } from '../backend.js';
import { grpcErrorOf } from '../protocol/errors.js';
import { clusterVersion, version } from '../protocol/version.js';
import type { Page } from './exchange.js';

/** What answers GET, by path. */
export type Pages = Readonly<
  Record<string, (query: URLSearchParams, caller: () => Caller | Promise<Caller>) => Promise<Page>>
>;

/** Resolves with what is wrong, if anything. */
type Check = () => Promise<string | undefined>;

/** `/version`, and the health checks of etcd 3.5 with its names and texts. */
export function probePages(backend: Backend): Pages {
  const { node } = backend;
  const read = (consistency: 'linearizable' | 'local'): Promise<string | undefined> =>
    backend.status(consistency).then(
      () => undefined,
      (error: unknown) => grpcErrorOf(error).message,
    );
  const hasEnded = (): boolean => node.state === 'failed' || node.state === 'stopped';
  // A restart would not help a member that is still loading its state or waiting for the others.
  const isAlive: Check = async () => (hasEnded() ? `the node is ${node.state}` : undefined);
  const ready: Readonly<Record<string, Check>> = {
    // A member stops when it finds its data corrupt.
    data_corruption: async () => (node.state === 'failed' ? `the node has failed: ${node.failure?.code}` : undefined),
    serializable_read: () => read('local'),
    linearizable_read: async () => (node.leader === null ? 'etcdserver: no leader' : read('linearizable')),
  };
  const reasonOf = async (query: URLSearchParams): Promise<string> => {
    const isSerializable = query.get('serializable') === 'true';
    if (!isSerializable && node.leader === null) return 'RAFT NO LEADER';
    try {
      const { isFull } = await backend.status(isSerializable ? 'local' : 'linearizable');
      return isFull && !query.getAll('exclude').includes('NOSPACE') ? 'ALARM NOSPACE' : '';
    } catch (error) {
      return `RANGE ERROR:${grpcErrorOf(error).message}`;
    }
  };
  const versions = JSON.stringify({ etcdserver: version, etcdcluster: clusterVersion });
  return {
    '/version': async () => ({ status: 200, type: 'application/json', text: versions }),
    '/health': async (query) => {
      const reason = await reasonOf(query);
      return { status: reason === '' ? 200 : 503, text: JSON.stringify({ health: String(reason === ''), reason }) };
    },
    ...checkPages('/livez', { serializable_read: isAlive }),
    ...checkPages('/readyz', ready),
  };
}

/** One page for all checks, and one below it for each. */
function checkPages(path: string, checks: Readonly<Record<string, Check>>): Pages {
  const pageOf = (names: readonly string[]) => async (query: URLSearchParams) => {
    const included = names.filter((name) => !query.getAll('exclude').includes(name));
    const problems = await Promise.all(included.map((name) => checks[name]!()));
    const lines = included.map((name, i) => (problems[i] ? `[-]${name} failed: ${problems[i]}\n` : `[+]${name} ok\n`));
    if (problems.some(Boolean)) return { status: 503, text: lines.join('') };
    return { status: 200, text: `${query.has('verbose') ? lines.join('') : ''}ok\n` };
  };
  const names = Object.keys(checks);
  return { [path]: pageOf(names), ...Object.fromEntries(names.map((name) => [`${path}/${name}`, pageOf([name])])) };
}
