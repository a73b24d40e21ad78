import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

export interface ProxyTarget {
  readonly address: string;
  readonly port: number;
}

/** A proxy between two nodes that injects network faults. */
export class TcpProxy {
  private readonly sockets = new Set<Socket>();
  /** Each with its connection to the target. */
  private readonly clients = new Map<Socket, Socket>();
  private readonly stalled = new Set<Socket>();
  private readonly vanished = new Set<Socket>();
  private readonly upstreamBytes: Buffer[] = [];
  private stallsNew = false;

  private constructor(
    private readonly server: Server,
    private readonly target: ProxyTarget,
  ) {
    server.on('connection', (client: Socket) => this.forward(client));
  }

  static async start(target: ProxyTarget): Promise<TcpProxy> {
    const server = createServer();
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new TcpProxy(server, target);
  }

  /** Where to connect to instead of the target. */
  get address(): ProxyTarget {
    return { address: '127.0.0.1', port: (this.server.address() as AddressInfo).port };
  }

  /** Stops reading from clients without closing anything, so their buffers fill up. */
  stall(): void {
    this.stallNew();
    for (const client of this.clients.keys()) this.stallOne(client);
  }

  /** The same, for connections that are made from now on. */
  stallNew(): void {
    this.stallsNew = true;
  }

  resume(): void {
    this.stallsNew = false;
    for (const client of this.stalled) client.resume();
    this.stalled.clear();
  }

  /** The bytes that clients have sent so far, in order of arrival. */
  get recorded(): Buffer {
    return Buffer.concat(this.upstreamBytes);
  }

  /** Silently drops all traffic on the current connections, as if a node lost power. New connections are forwarded. */
  vanish(): void {
    for (const socket of this.sockets) this.vanished.add(socket);
  }

  /** Silently drops what the target sends on the current connections. What clients send still arrives. */
  dropReplies(): void {
    for (const upstream of this.clients.values()) this.vanished.add(upstream);
  }

  /** As `vanish`, for the one connection on which most bytes arrive during `work`. */
  async vanishBusiest(work: () => Promise<void>): Promise<void> {
    const before = new Map([...this.clients.keys()].map((client) => [client, client.bytesRead]));
    await work();
    const bytes = (client: Socket) => client.bytesRead - (before.get(client) ?? 0);
    const [busiest = []] = [...this.clients].sort(([a], [b]) => bytes(b) - bytes(a));
    for (const socket of busiest) this.vanished.add(socket);
  }

  /** Breaks every connection. New ones are forwarded. */
  cut(): void {
    for (const socket of this.sockets) socket.resetAndDestroy();
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    this.server.close();
    await once(this.server, 'close');
  }

  private forward(client: Socket): void {
    const upstream = connect({ host: this.target.address, port: this.target.port, noDelay: true });
    client.setNoDelay(true);
    this.clients.set(client, upstream);
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      this.sockets.add(from);
      from.on('data', (chunk: Buffer) => {
        if (this.vanished.has(from)) return;
        if (from === client) this.upstreamBytes.push(chunk);
        if (!to.write(chunk)) from.pause();
      });
      to.on('drain', () => {
        if (!this.stalled.has(from)) from.resume();
      });
      from.on('error', () => to.destroy());
      from.on('close', () => {
        to.destroy();
        this.sockets.delete(from);
        this.clients.delete(from);
        this.stalled.delete(from);
        this.vanished.delete(from);
      });
    }
    if (this.stallsNew) this.stallOne(client);
  }

  private stallOne(client: Socket): void {
    this.stalled.add(client);
    client.pause();
  }
}
