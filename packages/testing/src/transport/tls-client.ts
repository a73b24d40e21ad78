import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { connect } from 'node:tls';
import type { ProxyTarget } from './tcp-proxy.js';

/** A proxy that lets a plain node connect to a TLS node. It encrypts but presents no certificate. */
export class AnonymousTls {
  private constructor(
    private readonly server: Server,
    private readonly sockets: Set<Socket>,
  ) {}

  static async to({ address, port }: ProxyTarget): Promise<AnonymousTls> {
    const sockets = new Set<Socket>();
    const server = createServer((plain) => {
      const encrypted = connect({ host: address, port, rejectUnauthorized: false, ALPNProtocols: ['h2'] });
      for (const [from, to] of [
        [plain, encrypted],
        [encrypted, plain],
      ] as const) {
        sockets.add(from);
        from.pipe(to);
        from.on('error', () => to.destroy());
        from.on('close', () => to.destroy());
      }
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new AnonymousTls(server, sockets);
  }

  get address(): ProxyTarget {
    return { address: '127.0.0.1', port: (this.server.address() as AddressInfo).port };
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    this.server.close();
    await once(this.server, 'close');
  }
}
