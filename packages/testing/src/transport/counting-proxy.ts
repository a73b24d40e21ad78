import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { ProxyTarget } from './tcp-proxy.js';

const script = `
const { connect, createServer } = process.getBuiltinModule('node:net');
const { parentPort, workerData: { host, port, count } } = process.getBuiltinModule('node:worker_threads');
const server = createServer({ noDelay: true }, (client) => {
  const upstream = connect({ host, port, noDelay: true });
  for (const [from, to] of [[client, upstream], [upstream, client]]) {
    from.on('data', (chunk) => to.write(chunk)).on('error', () => {}).on('close', () => to.destroy());
  }
  client.on('data', ({ length }) => {
    Atomics.add(count, 0, length);
    Atomics.notify(count, 0);
  });
}).listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
`;

/** A proxy that counts what its clients send. It has its own thread, so it reads while theirs is blocked. */
export class CountingProxy {
  private constructor(
    private readonly worker: Worker,
    private readonly count: Int32Array,
    /** Where to connect to instead of the target. */
    readonly address: ProxyTarget,
  ) {}

  static async start({ address: host, port }: ProxyTarget): Promise<CountingProxy> {
    const count = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(script, { eval: true, execArgv: [], workerData: { host, port, count } });
    const [ownPort] = await once(worker, 'message');
    return new CountingProxy(worker, count, { address: '127.0.0.1', port: ownPort });
  }

  get bytes(): number {
    return Atomics.load(this.count, 0);
  }

  /** Blocks this thread until `bytes` have arrived in all. Returns false if nothing arrives for `timeoutMs` before that. */
  blockUntil(bytes: number, timeoutMs: number): boolean {
    for (let seen = this.bytes; seen < bytes; seen = this.bytes) {
      if (Atomics.wait(this.count, 0, seen, timeoutMs) === 'timed-out') return false;
    }
    return true;
  }

  async close(): Promise<void> {
    await this.worker.terminate();
  }
}
