import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ServedNode } from '@raft/base';
import { RaftError } from '@raft/base';
import { clientProtocol, isBinaryFrame, releaseHeader } from '@raft/base/client-protocol';
import { release15 } from '@raft/base/helpers';
import type { ByteBudget } from '@raft/base/internal';
import { type Carrier, ClientServer, type ConnectionOptions } from '@raft/client-server';
import type { WebSocket, WebSocketServer } from 'ws';
import { Identities } from '../access/identify.js';
import { basePathOf, defaultBodyBytes } from '../api.js';
import { rejectForeignPages } from '../http/browsers.js';
import { callerOf, credentialsOf, validUntilOf } from '../http/caller.js';
import type { AdminServerOptions } from '../options.js';
import { reworded } from '../reword.js';
import { Permit } from './permit.js';
import { handshakeOf, rejectHandshake } from './upgrade.js';

/** A larger frame stays bytes until it is parsed. As strings, the waiting frames of all connections could fill the heap. */
const maxTextBytes = 1_024;

/** Accepts the WebSocket connections of `@raft/client`, and carries their frames. */
export class ClientGateway {
  readonly #clients: ClientServer;
  readonly #identities: Identities | undefined;
  #server: WebSocketServer | undefined;
  readonly #options: AdminServerOptions;
  /** Throws for a host name under which the server must not be used. */
  readonly #checkName: (request: Request) => void;

  constructor(
    node: ServedNode,
    options: AdminServerOptions,
    budget: ByteBudget,
    checkName: (request: Request) => void,
  ) {
    this.#options = options;
    this.#checkName = checkName;
    const { maxBodyBytes: maxFrameBytes = defaultBodyBytes, maxClientConnections, maxClientWatches } = options;
    this.#identities = options.access && new Identities(node, options.access);
    const reword = (error: RaftError): Error => reworded(error, options);
    this.#clients = new ClientServer(node, {
      maxFrameBytes,
      frameSetting: 'admin_api.max_body_size',
      maxClientConnections,
      maxClientWatches,
      budget,
      reword,
      metrics: async () => (typeof options.metrics === 'function' ? options.metrics('') : undefined),
    });
  }

  async upgrade(message: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', () => socket.destroy());
    try {
      const request = handshakeOf(message);
      this.#checkName(request);
      rejectForeignPages(request, this.#options.corsOrigins ?? []);
      const server = this.#server ?? (await this.#createServer());
      const permit = await this.#admit(request, message);
      const resultsInCodec = new URL(request.url).searchParams.get('results') === 'codec';
      server.handleUpgrade(message, socket, head, (ws) =>
        this.#carry(ws, socket, { ...(permit && { permit }), resultsInCodec }),
      );
    } catch (error) {
      await rejectHandshake(socket, reworded(RaftError.from(error), this.#options));
    }
  }

  /** Ends all connections within half a second. */
  close(): void {
    this.#clients.close();
  }

  /** Loads `ws` now: the first client may come when no file descriptor is free, and Node remembers a failed import. */
  async prepare(): Promise<void> {
    // The rest of the API works without it, and a client gets the error.
    await this.#createServer().catch(() => {});
  }

  /** `ws` is no static import, because the CLI imports this package at every start. */
  async #createServer(): Promise<WebSocketServer> {
    const { WebSocketServer } = await import('ws');
    const { maxBodyBytes: maxPayload = defaultBodyBytes } = this.#options;
    const handleProtocols = (): string => clientProtocol;
    this.#server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload, handleProtocols });
    return this.#server;
  }

  async #admit({ url, headers }: Request, message: IncomingMessage): Promise<Permit | undefined> {
    const path = `${basePathOf(this.#options)}/client`;
    const { pathname } = new URL(url);
    // A client that was given only a host and a port does not know the prefix.
    if (pathname !== path && pathname !== '/client') {
      throw new RaftError('RAFT_NODE_NOT_FOUND', `there is no route ${pathname}; clients connect to ${path}`, {
        details: { clientPath: path },
      });
    }
    const offered = headers.get('sec-websocket-protocol') ?? '';
    if (!offered.split(',').some((name) => name.trim() === clientProtocol)) {
      const what = `this node supports only the subprotocol ${clientProtocol}; upgrade the node or the client`;
      throw new RaftError('RAFT_UNSUPPORTED_VERSION', what);
    }
    const release = headers.get(releaseHeader);
    if (release !== null && release15.isTooOld(Number(release))) throw release15.tooOldError('the client');
    const credentials = credentialsOf(headers, callerOf(message));
    const validUntil = validUntilOf(credentials, message);
    const identities = this.#identities;
    await identities?.prepare(credentials);
    const permit = identities && new Permit(identities, credentials, validUntil);
    this.#clients.checkRoom();
    return permit;
  }

  #carry(ws: WebSocket, socket: Duplex, options: ConnectionOptions): void {
    const carrier: Carrier = {
      // As bytes, which wait outside the heap.
      send: (frame, sent) => ws.send(Buffer.from(frame), { binary: false }, sent),
      pause: () => ws.pause(),
      resume: () => ws.resume(),
      close: () => ws.close(1_001),
      terminate: () => ws.terminate(),
    };
    const connection = this.#clients.accept(carrier, { ...options, carriesBytes: true });
    socket.prependListener('data', (chunk: Buffer) => connection.arriving(chunk.length));
    ws.on('message', (data: Buffer) =>
      connection.receive(isBinaryFrame(data) || data.length > maxTextBytes ? data : data.toString()),
    );
    // `ws` closes the connection itself after an invalid or oversized frame.
    ws.on('error', () => connection.ended());
    ws.on('close', () => connection.ended());
  }
}
