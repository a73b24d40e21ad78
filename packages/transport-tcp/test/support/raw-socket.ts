import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Signal } from '@raft/testing/internal';
import { decodeHandshakeReply, encodeHandshake, encodeHandshakeReply, type HandshakeReply } from '@raft/wire/internal';
import { decodeHandshake, type Frame, FrameKind, type Handshake } from '@raft/wire/transport';
import { FrameReader } from '../../src/frame-reader.js';
import { encodeFrame } from './encode-frame.js';

export const hello: Handshake = {
  versions: { min: 1, max: 1 },
  features: ['deflate'],
  clusterId: 'test',
  nodeId: 'raw',
  targetId: 'node',
  incarnation: 'raw data',
  session: 'raw session',
  address: '127.0.0.1',
  port: 1,
  lane: 'control',
  channel: '',
  limits: { maxMessageBytes: 0, maxCommandBytes: 0 },
  nonce: new Uint8Array(),
};

export const reply: HandshakeReply = {
  version: 1,
  features: ['deflate'],
  clusterId: 'test',
  nodeId: 'raw',
  incarnation: 'raw data',
  session: 'raw session',
  limits: { maxMessageBytes: 0, maxCommandBytes: 0 },
  nonce: new Uint8Array(),
  refusal: null,
};

/** A scripted end of a connection that records the frames it receives. */
export class RawSocket {
  readonly frames: Frame[] = [];
  private readonly reader = new FrameReader(1024 * 1024 * 1024);
  private readonly changed = new Signal();
  private ended = false;

  constructor(readonly socket: Socket) {
    // The node may close the connection at any time.
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      this.reader.push(chunk);
      for (let frame = this.reader.next(); frame !== undefined; frame = this.reader.next()) this.frames.push(frame);
      this.changed.notify();
    });
    socket.on('close', () => {
      this.ended = true;
      this.changed.notify();
    });
  }

  static async dial(to: { address: string; port: number }): Promise<RawSocket> {
    const socket = connect({ host: to.address, port: to.port, noDelay: true });
    const raw = new RawSocket(socket);
    await once(socket, 'connect');
    return raw;
  }

  /** Dials and sends a handshake. */
  static async greet(to: { address: string; port: number }, change: Partial<Handshake> = {}): Promise<RawSocket> {
    const raw = await RawSocket.dial(to);
    raw.say(FrameKind.handshake, encodeHandshake({ ...hello, ...change }));
    return raw;
  }

  get closed(): boolean {
    return this.ended;
  }

  write(bytes: Uint8Array): void {
    this.socket.write(bytes);
  }

  say(kind: FrameKind, payload: Uint8Array = new Uint8Array(), deflated = false): void {
    this.write(encodeFrame(kind, payload, deflated));
  }

  async hears(count: number): Promise<readonly Frame[]> {
    await this.changed.until(() => this.frames.length >= count, `${count} frames, ${this.frames.length} are here`);
    return this.frames;
  }

  /** Waits for the handshake reply. */
  async answer(): Promise<HandshakeReply> {
    const [first] = await this.hears(1);
    return decodeHandshakeReply(first!.payload);
  }

  /** Answers the handshake that the node begins with. */
  async accept(change: Partial<HandshakeReply> = {}): Promise<Handshake> {
    const [first] = await this.hears(1);
    this.say(FrameKind.handshakeReply, encodeHandshakeReply({ ...reply, ...change }));
    return decodeHandshake(first!.payload);
  }

  async isClosed(): Promise<void> {
    await this.changed.until(() => this.ended, 'the node hangs up');
  }

  /** Reads at least this many more bytes, then pauses until the next call. */
  async takes(bytes: number): Promise<void> {
    const { socket } = this;
    const enough = socket.bytesRead + bytes;
    socket.resume();
    while (socket.bytesRead < enough) await once(socket, 'data');
    socket.pause();
  }

  destroy(): void {
    this.socket.destroy();
  }
}

/** A listener that a test answers by hand. */
export class RawListener {
  readonly connections: RawSocket[] = [];
  private unwanted = 0;
  private readonly changed = new Signal();

  private constructor(private readonly server: Server) {
    server.on('connection', (socket) => {
      if (this.unwanted-- > 0) return void socket.on('error', () => {}).once('data', () => socket.destroy());
      this.connections.push(new RawSocket(socket));
      this.changed.notify();
    });
  }

  static async start(): Promise<RawListener> {
    const server = createServer({ noDelay: true });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new RawListener(server);
  }

  get address(): { address: string; port: number } {
    return { address: '127.0.0.1', port: (this.server.address() as AddressInfo).port };
  }

  /** Closes the next `count` connections at their first bytes, and does not list them. */
  hangUpOn(count: number): void {
    this.unwanted = count;
  }

  /** The connection number `index`, counted from 0, as soon as it is made. */
  async connection(index: number): Promise<RawSocket> {
    await this.changed.until(() => this.connections.length > index, `connection ${index}`);
    return this.connections[index]!;
  }

  async close(): Promise<void> {
    for (const connection of this.connections) connection.destroy();
    this.server.close();
    await once(this.server, 'close');
  }
}
