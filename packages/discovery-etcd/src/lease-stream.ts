import { castGrpcError, type Etcd3, GRPCDeadlineExceededError } from 'etcd3';

type Stream = Awaited<ReturnType<Etcd3['leaseClient']['leaseKeepAlive']>>;

/**
 * Renews leases on a stream that stays open for as long as etcd accepts it. An older etcd checks the token only when a
 * stream is opened, so a node stays registered there while its password is being changed.
 */
export class LeaseStream {
  #open: { readonly client: Etcd3; readonly stream: Stream } | undefined;
  #pending: { resolve(exists: boolean): void; reject(error: Error): void } | undefined;

  constructor(private readonly timeoutMs: number) {}

  /** Resolves with whether the lease exists. Calls must not overlap. */
  async renew(client: Etcd3, lease: string): Promise<boolean> {
    const stream = this.#open?.client === client ? this.#open.stream : await this.#reopen(client);
    const silence = (): Error => new GRPCDeadlineExceededError('etcd did not respond to the renewal of a lease');
    const timer = setTimeout(() => this.#fail(stream, silence()), this.timeoutMs);
    return new Promise<boolean>((resolve, reject) => {
      this.#pending = { resolve, reject };
      stream.write({ ID: lease });
    }).finally(() => clearTimeout(timer));
  }

  close(): void {
    if (this.#open !== undefined) this.#fail(this.#open.stream, new Error('the renewal of the lease was cancelled'));
  }

  async #reopen(client: Etcd3): Promise<Stream> {
    this.close();
    const stream = await client.leaseClient.leaseKeepAlive();
    this.#open = { client, stream };
    stream.on('data', ({ TTL }) => this.#open?.stream === stream && this.#pending?.resolve(Number(TTL) > 0));
    stream.on('error', (error) => this.#fail(stream, castGrpcError(error)));
    // `end` can precede the error of a failed call.
    stream.on('end', () => setImmediate(() => this.#fail(stream, new Error('etcd has ended the stream of renewals'))));
    return stream;
  }

  #fail(stream: Stream, error: Error): void {
    if (this.#open?.stream !== stream) return;
    this.#open = undefined;
    this.#pending?.reject(error);
    stream.cancel();
  }
}
