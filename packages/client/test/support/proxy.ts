import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** A TCP proxy on loopback that can fail in the ways of a network or a node. */
export class TcpProxy {
  address = '';
  /** The port of each new connection. */
  target: () => number = () => 0;
  /** What is discarded without a sign to either side. */
  drops: 'nothing' | 'responses' | 'everything' = 'nothing';
  readonly clients = new Set<Socket>();
  /** Connections that carry nothing any more, as after a NAT has forgotten them. */
  forgotten = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }, (client) => this.serve(client));

  static async start(): Promise<TcpProxy> {
    const proxy = new TcpProxy();
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    proxy.address = `127.0.0.1:${(proxy.server.address() as AddressInfo).port}`;
    return proxy;
  }

  /** Resets the open connections, and passes everything on again. */
  cut(): void {
    for (const client of this.clients) client.destroy();
    this.drops = 'nothing';
  }

  close(): void {
    this.cut();
    this.server.close();
  }

  private serve(client: Socket): void {
    const node = connect({ host: '127.0.0.1', port: this.target(), noDelay: true });
    this.clients.add(client);
    client.on('data', (data) => this.drops !== 'everything' && !this.forgotten.has(client) && node.write(data));
    node.on('data', (data) => this.drops === 'nothing' && !this.forgotten.has(client) && client.write(data));
    client.on('error', () => {});
    node.on('error', () => {});
    node.on('close', () => client.end());
    client.on('close', () => {
      this.clients.delete(client);
      node.destroy();
    });
  }
}
