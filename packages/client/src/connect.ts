import type { Timer } from '@raft/base';
import { checkNodeVersion } from '@raft/base/helpers';
import { clientNames, setTimer } from '@raft/base/internal';
import { dial } from './dial.js';
import { Dispatcher } from './dispatcher.js';
import { type ConnectOptions, settingsOf } from './options.js';
import { Client, type RemoteNode } from './remote-node.js';
import { rules } from './rules.js';

/**
 * After the first response, how long to wait for the other endpoints, to find the leader or detect a cluster mismatch.
 */
const graceMs = 250;

/**
 * Connects to a cluster. Resolves once a node has responded, even if there is no leader.
 *
 * @throws {RaftError} `RAFT_CONNECTION_FAILED` after `connectTimeoutMs`; at once `RAFT_INVALID_CONFIG`,
 * `RAFT_UNAUTHENTICATED`, `RAFT_RATE_LIMITED`, `RAFT_CLUSTER_MISMATCH` or `RAFT_UNSUPPORTED_VERSION`
 */
export async function connect<C = unknown, R = unknown, Q = unknown, A = unknown>(
  options: ConnectOptions<C>,
): Promise<RemoteNode<C, R, Q, A>> {
  checkNodeVersion();
  // biome-ignore lint/complexity/noArguments: rejects surplus arguments without declaring them.
  rules.connect.check(options, arguments[1]);
  const settings = settingsOf(options);
  options.signal?.throwIfAborted();
  const names = clientNames();
  const dispatcher = new Dispatcher(settings, (url, _, events) => dial(url, settings, events, names));
  dispatcher.onClosed = () => names.close();
  try {
    await firstNode(dispatcher, options.signal);
  } catch (error) {
    dispatcher.close();
    throw error;
  }
  return new Client(dispatcher);
}

function firstNode(dispatcher: Dispatcher, signal: AbortSignal | undefined): Promise<void> {
  const { router, settings } = dispatcher;
  let grace: Timer | undefined;
  let deadline: Timer | undefined;
  let onAbort = (): void => {};
  return new Promise<void>((resolve, reject) => {
    const decide = (isLate: boolean): void => {
      const foreign = settings.endpoints.filter((url) => router.problems.get(url)?.code === 'RAFT_CLUSTER_MISMATCH');
      const rejection = dispatcher.isConnected ? router.rejection(foreign) : router.rejection();
      if (rejection !== null) reject(rejection);
      else if (dispatcher.isConnected) resolve();
      else if (isLate) reject(router.unreachable());
    };
    dispatcher.onProgress = (isComplete) => {
      if (isComplete) decide(false);
      else grace ??= setTimer(() => decide(false), graceMs, { keepsAlive: true });
    };
    deadline = setTimer(() => decide(true), settings.connectTimeoutMs, { keepsAlive: true });
    onAbort = () => reject(signal?.reason);
    signal?.addEventListener('abort', onAbort);
    router.search();
  }).finally(() => {
    dispatcher.onProgress = undefined;
    grace?.cancel();
    deadline?.cancel();
    signal?.removeEventListener('abort', onAbort);
  });
}
