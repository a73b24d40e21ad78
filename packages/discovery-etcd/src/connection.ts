import { Etcd3, EtcdInvalidAuthTokenError, type IOptions, isRecoverableError } from 'etcd3';
import { etcdClient } from './etcd-client.js';
import type { EtcdDiscoveryOptions } from './options.js';

/** A client of etcd that authenticates again when its token is rejected. */
export class Connection {
  readonly #connect: () => Etcd3;
  readonly #hasUser: boolean;
  #client: Etcd3;
  #isClosed = false;

  constructor(endpoints: readonly string[], options: EtcdDiscoveryOptions) {
    this.#connect = () => etcdClient(Etcd3, clientOptions(endpoints, options), import.meta.url);
    this.#hasUser = options.username !== undefined;
    this.#client = this.#connect();
  }

  get client(): Etcd3 {
    return this.#client;
  }

  async call<T>(request: (client: Etcd3) => Promise<T>): Promise<T> {
    const client = this.#client;
    try {
      return await request(client);
    } catch (error) {
      if (!this.#hasUser || !isTokenRejected(error)) throw error;
      this.replace(client);
      return request(this.#client);
    }
  }

  /** Drops the token of `client`, unless that has been replaced already. */
  replace(client: Etcd3): void {
    if (client !== this.#client || this.#isClosed) return;
    this.#client = this.#connect();
    client.close();
  }

  close(): void {
    this.#isClosed = true;
    this.#client.close();
  }
}

/** etcd's own client authenticates again after these errors. The library does so only for the first, and never on a stream. */
function isTokenRejected(error: unknown): boolean {
  return (
    error instanceof EtcdInvalidAuthTokenError || /revision of auth store is old|user name is empty/.test(String(error))
  );
}

type Policy = NonNullable<NonNullable<IOptions['faultHandling']>['global']>;

/**
 * A policy without retries or a circuit breaker; the caller retries. The library's default pauses for five seconds
 * after a few failures, during which a lease can expire. The library uses only `execute`.
 */
const once = { execute: async (call: () => unknown) => call() } as unknown as Policy;

/** One attempt per endpoint, so that a request succeeds while any endpoint responds. */
function oncePer(endpoints: readonly string[]): Policy {
  const execute = async (call: () => unknown): Promise<unknown> => {
    for (let left = endpoints.length; ; left--) {
      try {
        return await call();
      } catch (error) {
        if (left <= 1 || !(error instanceof Error && isRecoverableError(error))) throw error;
      }
    }
  };
  return { execute } as unknown as Policy;
}

function clientOptions(endpoints: readonly string[], options: EtcdDiscoveryOptions): IOptions {
  const { username, password, ca, cert, key } = options;
  const pem = (text: string): Buffer => Buffer.from(text);
  const certificates = cert !== undefined && key !== undefined ? { certChain: pem(cert), privateKey: pem(key) } : {};
  const secure = endpoints.some((endpoint) => endpoint.startsWith('https:'));
  const { timeoutMs = 10_000 } = options;
  return {
    hosts: [...endpoints],
    faultHandling: { global: oncePer(endpoints), host: () => once },
    defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + timeoutMs / endpoints.length }),
    grpcOptions: {
      // Detects a connection that died silently.
      'grpc.keepalive_time_ms': 10_000,
      'grpc.keepalive_timeout_ms': 5_000,
      // After a long outage, gRPC would wait for up to two minutes before it connects again.
      'grpc.max_reconnect_backoff_ms': 1_000,
    },
    ...(username !== undefined && password !== undefined && { auth: { username, password } }),
    ...(secure && {
      credentials: { rootCertificate: ca === undefined ? (undefined as never) : pem(ca), ...certificates },
    }),
  };
}
