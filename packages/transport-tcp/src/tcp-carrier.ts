import { connect, type LookupFunction, Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { PeerAddress, TransportContext } from '@raft/core';
import {
  type Carrier,
  type Connection,
  type ConnectionEvents,
  clientOptions,
  type DialEvents,
  Entrance,
  guardPeer,
  OpenSockets,
  type TransportSettings,
} from '@raft/wire/transport';
import { headerBytes, sealFrame } from './frame.js';
import { SocketConnection } from './socket-connection.js';

/** Carries frames over TCP sockets, encrypted ones with `tls` or a cluster secret. */
export class TcpCarrier implements Carrier {
  readonly headerBytes = headerBytes;
  readonly seal = sealFrame;
  readonly encryptsWithKey = true;
  private entrance: Entrance | undefined;
  private readonly dialled = new OpenSockets();

  constructor(
    private readonly settings: TransportSettings,
    private readonly context: TransportContext,
  ) {}

  dial(peer: PeerAddress, events: DialEvents, lookup?: LookupFunction, key?: ConnectionOptions): Connection {
    const socket = this.open(peer, lookup, key, () => events.onOpen());
    this.dialled.add(socket);
    const connection = new SocketConnection(socket, this.settings.tls);
    connection.report(events);
    return connection;
  }

  async listen(accept: (connection: Connection) => ConnectionEvents): Promise<number> {
    const { settings, context } = this;
    const entrance = new Entrance(settings, context, (socket) => {
      const connection = new SocketConnection(socket, settings.tls, entrance);
      connection.report(accept(connection));
    });
    this.entrance = entrance;
    return entrance.listen();
  }

  async close(): Promise<void> {
    await Promise.all([this.entrance?.close(), this.dialled.closed()]);
  }

  /** Every failure is reported as a socket event. */
  private open(
    { id, address, port }: PeerAddress,
    lookup: LookupFunction | undefined,
    key: ConnectionOptions | undefined,
    onReady: () => void,
  ): Socket {
    const { tls } = this.settings;
    const where = { host: address, port, lookup, noDelay: true };
    try {
      // Node would throw as well, and leave a handle open.
      if (port < 1 || port > 65_535) throw new RangeError(`there is no port ${port}`);
      // Node ignores the `noDelay` option with TLS.
      if (key !== undefined) return connectTls({ ...where, ...key }, onReady).setNoDelay(true);
      if (tls === undefined) return connect(where, onReady);
      const socket = connectTls({ ...where, ...clientOptions(tls, id) }, () => {
        if (guardPeer(socket, tls)) onReady();
      });
      return socket.setNoDelay(true);
    } catch (error) {
      return new Socket().destroy(error as Error);
    }
  }
}
