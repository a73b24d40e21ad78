import { Duplex } from 'node:stream';
import { createSecureContext } from 'node:tls';
import { type ChannelCredentials, type ChannelOptions, Client, credentials, Metadata } from '@grpc/grpc-js';
import type { PeerAddress, TlsOptions } from '@raft/core';
import {
  type DialEvents,
  hostAndPort,
  secureContextOptions,
  type TransportSettings,
  wrongName,
} from '@raft/wire/transport';
import { abortableTarget } from './abortable-dial.js';
import { raftTransport } from './service.js';
import { StreamConnection } from './stream-connection.js';
import { windowBytes } from './windows.js';

export interface DialledStream {
  readonly connection: StreamConnection;
  /** Resolves once the stream has ended and the channel is closed. */
  readonly ended: Promise<void>;
}

/** The TLS server name. Certificates are checked against node ids, not host names. */
const serverName = 'raft';

/**
 * Opens a single-use channel with one stream to a peer. After a loss, `@raft/wire` decides when to dial again, instead
 * of the backoff of grpc-js.
 */
export function dialStream(peer: PeerAddress, settings: TransportSettings, events: DialEvents): DialledStream {
  const remote = hostAndPort(peer.address, peer.port);
  const dial = new AbortController();
  const [target, abortable] = abortableTarget(remote, dial.signal);
  const options = { ...optionsFor(settings), ...abortable };
  const client = new Client(target, credentialsFor(peer.id, settings.tls), options);
  const close = () => {
    client.close();
    dial.abort();
  };
  const { path, requestSerialize, responseDeserialize } = raftTransport.connect;
  const stream = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, new Metadata(), {});
  const connection = new StreamConnection(stream, {
    remoteAddress: peer.address,
    remote,
    // The certificate was checked when the channel connected.
    vouchesFor: () => true,
    admit: () => {},
    destroy: () => {
      stream.cancel();
      close();
    },
  });
  connection.report(events);
  let cause: Error | undefined;
  stream.on('error', (error) => {
    cause = new Error(reasonOf(error), { cause: error });
  });
  const ended = new Promise<void>((resolve) => {
    stream.on('status', () => {
      close();
      connection.onClosed(cause);
      resolve();
    });
  });
  // Writes are buffered in the stream until the channel connects.
  process.nextTick(() => events.onOpen());
  return { connection, ended };
}

/** A stream for a channel that could not be created. */
export function failedStream(peer: PeerAddress, cause: Error, events: DialEvents): DialledStream {
  const connection = new StreamConnection(new Duplex({ read: () => {}, write: (_chunk, _encoding, done) => done() }), {
    remoteAddress: peer.address,
    remote: hostAndPort(peer.address, peer.port),
    vouchesFor: () => false,
    admit: () => {},
    destroy: () => {},
  });
  connection.report(events);
  process.nextTick(() => connection.onClosed(cause));
  return { connection, ended: Promise.resolve() };
}

function optionsFor({ maxMessageBytes }: TransportSettings): ChannelOptions {
  return {
    // A shared pool would put all streams on one connection, and heartbeats would wait behind snapshots.
    'grpc.use_local_subchannel_pool': 1,
    'grpc-node.flow_control_window': windowBytes,
    'grpc.max_receive_message_length': maxMessageBytes,
    'grpc.enable_retries': 0,
    'grpc.enable_channelz': 0,
    // Ignore HTTP proxy variables and service configuration in DNS.
    'grpc.enable_http_proxy': 0,
    'grpc.service_config_disable_resolution': 1,
    'grpc.ssl_target_name_override': serverName,
  };
}

function credentialsFor(peerId: string, tls: TlsOptions | undefined): ChannelCredentials {
  if (tls === undefined) return credentials.createInsecure();
  return credentials.createFromSecureContext(createSecureContext(secureContextOptions(tls)), {
    checkServerIdentity: (_host, certificate) => wrongName(certificate, peerId, tls.peerNames),
    rejectUnauthorized: !tls.skipVerify,
  });
}

/** The error's reason without its timestamp, so that repeats of a problem have the same text. */
function reasonOf(error: Error & { readonly details?: string }): string {
  return (error.details ?? error.message).replace(/ \(\d{4}-\d\d-\d\dT[\d:.]+Z\)/, '');
}
