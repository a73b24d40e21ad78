/**
 * The client on another carrier than WebSocket, for `@raft/node`.
 * @internal
 * @module
 */
import type { Codec } from '@raft/base';
import { Dispatcher } from './dispatcher.js';
import type { Dial } from './link.js';
import { type ConnectOptions, settingsOf } from './options.js';
import { Client } from './remote-node.js';

export type { Dial, Wire, WireEvents } from './link.js';
export type { Client } from './remote-node.js';

export interface LocalClient {
  readonly client: Client;
  /** Settles when the member has first responded, or has rejected the client. It has no timeout. */
  readonly connected: Promise<void>;
  /** Dials now, if there is no connection. */
  redial(): void;
}

/** A client of the one member that `dial` leads to, whether that is the leader or not. `name` is for messages. */
export function localClient(
  name: string,
  dial: Dial,
  codec?: Codec<unknown>,
  limits?: Pick<ConnectOptions, 'applyTimeoutMs' | 'readTimeoutMs'>,
): LocalClient {
  const defaults = settingsOf({ endpoints: 'localhost', ...limits, ...(codec && { codec }) });
  const dispatcher = new Dispatcher({ ...defaults, endpoints: [name], isLocal: true }, dial);
  const { router } = dispatcher;
  const connected = new Promise<void>((resolve, reject) => {
    dispatcher.onProgress = () => {
      const rejection = router.rejection();
      if (rejection === null && !dispatcher.isConnected) return;
      dispatcher.onProgress = undefined;
      if (rejection === null) resolve();
      else reject(rejection);
    };
  });
  router.search();
  return { client: new Client(dispatcher), connected, redial: () => router.redial() };
}
