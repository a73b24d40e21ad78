/** The certificate, key and trusted authorities of one TLS endpoint, as PEM text. */
export interface TlsCredentials {
  /** The certificate, followed by any intermediates. Its common name is the node's id. */
  readonly cert: string;
  readonly key: string;
  /** The authorities whose certificates are accepted. Default: the system's. */
  readonly ca?: string;
}

/** Credentials that can be rotated at run time. */
export interface TlsSource {
  /** Used for new connections. */
  readonly current: TlsCredentials;
  /** Calls `listener` after `current` has changed. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}

/** TLS options of a transport or server. */
export interface TlsOptions {
  readonly credentials: TlsCredentials | TlsSource;
  /** Mutual TLS: both ends present a certificate, and a node's must match its id. Default true. */
  readonly mutual?: boolean;
  /** Default `TLSv1.2`. */
  readonly minVersion?: 'TLSv1.2' | 'TLSv1.3';
  /** In the notation of OpenSSL. Default: Node's. */
  readonly ciphers?: string;
  /** Accepts any certificate: encryption without authentication. Logs a warning; for tests. Default false. */
  readonly skipVerify?: boolean;
}
