import type { Socket } from 'node:net';
import type { AdminServer } from '@raft/admin-http';
import { lateLoad } from '@raft/base/internal';
import type { ConfiguredNode } from '@raft/config';
import { describeConfig } from '@raft/config/internal';
import { forOperators } from '@raft/config/words';
import type { FramedSocket } from '../local/socket.js';

/** The admin API records events and samples, so it is closed when nobody has used it for this long. */
const lingerMs = 60_000;

const importAdmin = () => import('@raft/admin-http');
const loadAdmin = lateLoad(importAdmin);

/** The admin API for `raft --dir`. It needs no token: only the owner of the data can reach the directory's socket. */
export class LocalAdmin {
  readonly #sockets = new Set<Socket>();
  #server: AdminServer | undefined;
  #timer: NodeJS.Timeout | undefined;
  readonly #node: ConfiguredNode;

  constructor(node: ConfiguredNode) {
    this.#node = node;
  }

  async accept(framed: FramedSocket): Promise<void> {
    const node = this.#node;
    const socket = framed.socket.removeAllListeners('data');
    clearTimeout(this.#timer);
    this.#sockets.add(socket);
    socket.on('close', () => {
      if (this.#sockets.delete(socket) && this.#sockets.size === 0) {
        this.#timer = setTimeout(() => this.close(), lingerMs).unref();
      }
    });
    try {
      // A node with an admin port has loaded the package at its start.
      const { adminServer } = await (node.config.admin_api.enabled ? importAdmin() : loadAdmin());
      if (socket.destroyed) return;
      this.#server ??= adminServer(node, {
        // Only trusted clients reach this socket, and the default timeout could expire while this thread is busy.
        headersTimeoutMs: 60_000,
        reword: forOperators,
        metrics: (accept) => node.metricsOnDemand(accept),
        config: () => describeConfig(node.config),
        checkReload: () => node.checkReload(),
        reload: () => node.reload(),
      });
      framed.notify({ type: 'admin' });
      this.#server.accept?.(socket);
    } catch (error) {
      framed.reject(error);
    }
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    void this.#server?.stop();
    this.#server = undefined;
  }
}
