import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MessageChannel } from 'node:worker_threads';
import { adminServer } from '@raft/admin-http';
import { clientNames } from '@raft/base/internal';
import type { RaftNode } from '@raft/core';
import { localClient } from '../../../packages/client/src/carrier.ts';
import { dial as dialWebSocket } from '../../../packages/client/src/dial.ts';
import { Dispatcher } from '../../../packages/client/src/dispatcher.ts';
import type { Dial } from '../../../packages/client/src/link.ts';
import { settingsOf } from '../../../packages/client/src/options.ts';
import { Client } from '../../../packages/client/src/remote-node.ts';
import { localDial } from '../../../packages/node/src/local/dial.ts';
import { LocalServer } from '../../../packages/node/src/thread/local-server.ts';
import { SharedCode } from '../../../packages/node/src/thread/shared-code.ts';

/** One of the ways in which `joinCluster` reaches a member. */
export interface Carrier {
  serve(node: RaftNode): Promise<{ dial: Dial; close(): void }>;
  client(dial: Dial): { client: Client; connected: Promise<void> };
}

function local(isOwn: boolean): Carrier {
  const hello = { id: null, hasStateMachine: false, resultsInCodec: false };
  return {
    async serve(node) {
      const dir = mkdtempSync(join(tmpdir(), 'raft-form-'));
      const server = new LocalServer(node, { dir, hello }, 2 * 1024 * 1024, undefined, new SharedCode(node, false));
      await server.listen();
      server.open();
      const connect = () => {
        if (!isOwn) return undefined;
        const { port1, port2 } = new MessageChannel();
        server.accept(port2);
        return port1;
      };
      const close = () => {
        server.close(true);
        rmSync(dir, { recursive: true });
      };
      return { dial: localDial(dir, hello, { connect, contend() {} }), close };
    },
    client: (dial) => localClient('the member', dial),
  };
}

const webSocket: Carrier = {
  async serve(node) {
    const server = adminServer(node, { port: 0 });
    await server.start();
    const { url } = server;
    const names = clientNames();
    return {
      dial: (_, settings, events) => dialWebSocket(url, settings, events, names),
      close() {
        names.close();
        void server.stop({ timeoutMs: 0 });
      },
    };
  },
  client: (dial) => remoteClient(dial),
};

/** Like `connect`, with a `dial` of our own, and with a client before the first response. */
export function remoteClient(dial: Dial, options = {}) {
  const dispatcher = new Dispatcher(settingsOf({ endpoints: 'localhost', ...options }), dial);
  const connected = new Promise<void>((resolve) => {
    dispatcher.onProgress = () => dispatcher.isConnected && resolve();
  });
  dispatcher.router.search();
  return { client: new Client(dispatcher), connected };
}

export const carriers = { member: local(true), 'shared member': local(false), endpoints: webSocket };
