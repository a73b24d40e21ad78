import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { Pacer, RaftError } from '@raft/core';
import { clientProtocol } from '@raft/wire/client';
import type { WebSocket, WebSocketServer } from 'ws';
import { basePathOf, defaultBodyBytes, reworded } from '../api.js';
import { rejectForeignPages } from '../http/browsers.js';
import { callerOf, credentialsOf } from '../http/caller.js';
import type { AnyNode } from '../node.js';
import type { AdminServerOptions } from '../options.js';
import { ClientConnection, type Host, notRunning } from './connection.js';
import { Permit } from './permit.js';
import { statusOf } from './status.js';
import { handshakeOf, rejectHandshake } from './upgrade.js';

/** The events after which clients may have to move. They also learn of it from their pings. */
const statusEvents = ['leader.elected', 'leader.lost', 'cluster.quorum.achieved', 'cluster.quorum.lost'] as const;
/** How long a closing connection waits for the client to confirm. */
const closeGraceMs = 500;

/** Accepts the WebSocket connections of `@raft/client`. */
export class ClientGateway {
  private readonly connections = new Map<WebSocket, ClientConnection>();
  private server: WebSocketServer | undefined;
  private readonly host: Host;
  private timer: NodeJS.Timeout | undefined;
  private isClosed = false;

  constructor(
    private readonly node: AnyNode,
    private readonly options: AdminServerOptions,
    /** Throws for a host name under which the server must not be used. */
    private readonly checkName: (request: Request) => void,
  ) {
    const { maxBodyBytes: maxPayload = defaultBodyBytes, maxClientWatches = 100_000 } = options;
    this.host = {
      node,
      codec: node.codec.remote ?? node.codec,
      watches: { limit: maxClientWatches, open: 0, starts: new Pacer() },
      commands: new Pacer(),
      status: () => statusOf(node, maxPayload),
      describe: (error) => this.describe(error),
    };
  }

  async upgrade(message: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', () => socket.destroy());
    try {
      const request = handshakeOf(message);
      this.checkName(request);
      await rejectForeignPages(request, this.options.corsOrigins ?? []);
      const server = this.server ?? (await this.createServer());
      const permit = this.admit(request, message);
      const usesCodec = new URL(request.url).searchParams.get('results') === 'codec';
      server.handleUpgrade(message, socket, head, (ws) => {
        this.add(ws, new ClientConnection(this.host, ws, socket, permit, usesCodec ? this.host.codec : undefined));
      });
    } catch (error) {
      await rejectHandshake(socket, reworded(RaftError.from(error), this.options));
    }
  }

  /** Ends all connections within half a second. */
  close(): void {
    this.isClosed = true;
    this.closeAll(this.stopping());
    setTimeout(() => {
      for (const ws of this.connections.keys()) ws.terminate();
    }, closeGraceMs).unref();
  }

  /** `ws` is loaded on demand: the CLI imports this package at every start, and many nodes have no remote clients. */
  private async createServer(): Promise<WebSocketServer> {
    const { WebSocketServer } = await import('ws');
    const { maxBodyBytes: maxPayload = defaultBodyBytes } = this.options;
    const handleProtocols = (): string => clientProtocol;
    this.server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload, handleProtocols });
    return this.server;
  }

  private admit({ url, headers }: Request, message: IncomingMessage): Permit {
    const { access, maxClientConnections: limit = 4_096 } = this.options;
    const path = `${basePathOf(this.options)}/client`;
    const { pathname } = new URL(url);
    // A client that was given only a host and a port does not know the prefix.
    if (pathname !== path && pathname !== '/client') {
      throw new RaftError('RAFT_NODE_NOT_FOUND', `there is no route ${pathname}; clients connect to ${path}`);
    }
    const offered = headers.get('sec-websocket-protocol') ?? '';
    if (!offered.split(',').some((name) => name.trim() === clientProtocol)) {
      const what = `this node supports only the subprotocol ${clientProtocol}; upgrade the node or the client`;
      throw new RaftError('RAFT_UNSUPPORTED_VERSION', what);
    }
    const credentials = credentialsOf(headers, callerOf(message));
    const isCertified = credentials.token === undefined && credentials.certificate !== undefined;
    const validUntil = isCertified ? Date.parse((message.socket as TLSSocket).getPeerCertificate().valid_to) : Infinity;
    const permit = new Permit(access, credentials, validUntil);
    permit.checkRead();
    if (this.isClosed) throw this.stopping();
    if (this.node.state !== 'running') throw notRunning(this.node);
    if (this.connections.size >= limit) {
      const what = `the limit of ${limit} client connections is reached; close one, or raise maxClientConnections`;
      throw new RaftError('RAFT_OVERLOADED', what, { details: { limit, retryAfterMs: 5_000 } });
    }
    return permit;
  }

  private add(ws: WebSocket, connection: ClientConnection): void {
    if (this.connections.size === 0) {
      this.timer = setInterval(() => this.check(), 1_000).unref();
      for (const type of statusEvents) this.node.on(type, this.announce);
      this.node.on('node.stopped', this.announce);
    }
    this.connections.set(ws, connection);
    ws.on('close', () => {
      this.connections.delete(ws);
      if (this.connections.size > 0) return;
      clearInterval(this.timer);
      for (const type of statusEvents) this.node.off(type, this.announce);
      this.node.off('node.stopped', this.announce);
    });
  }

  private readonly announce = (): void => {
    if (this.node.state !== 'running') this.closeAll(notRunning(this.node));
    else for (const connection of this.connections.values()) connection.sendStatus();
  };

  private check(): void {
    if (this.node.state !== 'running') this.closeAll(notRunning(this.node));
    for (const connection of this.connections.values()) connection.check();
  }

  private closeAll(reason: RaftError): void {
    for (const connection of this.connections.values()) connection.close(reason);
  }

  private stopping(): RaftError {
    return new RaftError('RAFT_STOPPED', `the admin API of node ${this.node.nodeId} is stopping; use another node`);
  }

  private describe(thrown: unknown): string {
    const error = RaftError.from(reworded(RaftError.from(thrown), this.options)).toJSON();
    try {
      return JSON.stringify(error);
    } catch {
      // The state machine chose details that are not JSON.
      return JSON.stringify({ ...error, details: {} });
    }
  }
}
