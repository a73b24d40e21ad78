/** The certificate, key and trusted authorities of one TLS endpoint, as PEM text. */
export interface TlsCredentials {
  /** The certificate, followed by any intermediates. For the names that it needs, see `peerNames`. */
  readonly cert: string;
  readonly key: string;
  /** The authorities whose certificates are accepted. Default: the system's. */
  readonly ca?: string;
}

/**
 * Credentials that can be rotated at run time. A source without `guardConnection` is checked only at the handshake, so
 * pass that method on if you wrap `tlsFiles`.
 */
export interface TlsSource {
  /** Used for new connections. */
  readonly current: TlsCredentials;
  /** Calls `listener` after `current` has changed. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
  /** Why a replacement is rejected, while `current` stays in use. The health check `certificates` reports it. */
  readonly problem?: Error | undefined;
  /** Whether the certificate of `current`, or one of its issuers, is revoked. The health check `certificates` reports it. */
  readonly isRevoked?: boolean;
  /**
   * Once it has a peer, a transport calls it for each end of a connection at which peers verify the certificate. The source then keeps a
   * valid certificate whose key usage allows that, rather than take one whose usage does not.
   */
  requireUsage?(usage: 'serverAuth' | 'clientAuth'): void;
  /**
   * Transports and servers call it with each `TLSSocket`, right after its handshake. It destroys the socket within seconds once the other
   * end's certificate is revoked, loses its authority, or expires. If that has happened already, it clears `socket.authorized`, sets
   * `socket.authorizationError` and returns false, and the caller decides. Without it, certificates are checked only at the handshake.
   *
   * @param options `outlivesExpiry`: expiry does not end the connection. Default false. `onExpiring` is called once a second for the last
   * ten seconds before expiry ends it, so that a server can ask its client to reconnect. It must not throw.
   */
  guardConnection?(
    socket: object,
    options?: { readonly outlivesExpiry?: boolean; readonly onExpiring?: () => void },
  ): boolean;
}

/** TLS options of a transport or server. */
export interface TlsOptions {
  readonly credentials: TlsCredentials | TlsSource;
  /** Mutual TLS: both ends present a certificate, and a node's must match its id. Default true. */
  readonly mutual?: boolean;
  /**
   * For transports: the names that make a certificate valid for a node, of which it needs one. `{id}` stands for the
   * node's id, as in `{id}.raft.prod.svc` or `spiffe://example.org/raft/{id}`. The holder of a name without `{id}`, such
   * as the wildcard `*.raft.prod.svc`, can act as any node. Default `['{id}']`: the common name or a DNS name is the id.
   */
  readonly peerNames?: readonly string[];
  /** Default `TLSv1.2`, or `TLSv1.3` under Node's `--tls-min-v1.3`. */
  readonly minVersion?: 'TLSv1.2' | 'TLSv1.3';
  /** In the notation of OpenSSL. Default: Node's. */
  readonly ciphers?: string;
  /** Accepts any certificate: encryption without authentication. Logs a warning; for tests. Default false. */
  readonly skipVerify?: boolean;
}

/** A server of a node that has TLS, apart from the transport. */
export interface TlsListener {
  /** For messages, such as `the admin API`. */
  readonly name: string;
  readonly credentials: TlsCredentials | TlsSource;
}
