import { EventEmitter } from 'node:events';
import { clearInterval, setInterval } from 'node:timers';
import { pathToFileURL } from 'node:url';
import { type MessagePort, Worker } from 'node:worker_threads';
import { type Logger, RaftError, type StopOptions } from '@raft/core';
import type { Profile } from '../directory/profile.js';
import {
  received,
  setTime,
  sharedNow,
  sharedTime,
  type ThreadData,
  type ToHost,
  type ToThread,
} from '../thread/protocol.js';

interface Events {
  online: [];
  prepared: [];
  serving: [];
  yielded: [];
  needsRoute: [];
  described: [Profile];
  lost: [Extract<ToHost, { type: 'lost' }>];
}

export interface ThreadOptions extends Pick<ThreadData, 'plan' | 'maxStallMs'> {
  readonly file: string;
  readonly logger: Logger | undefined;
  /** The thread or its member has ended by itself, with this error if it has failed. */
  ended(error: RaftError | null): void;
}

/** The host's end of its thread, which starts with the first message. */
export class Thread extends EventEmitter<Events> {
  readonly #data: ThreadData;
  readonly #heartbeat: NodeJS.Timeout;
  #worker: Worker | undefined;
  #online: Promise<void> | undefined;
  #exited: Promise<void> = Promise.resolve();
  #isStopping = false;

  constructor(private readonly options: ThreadOptions) {
    super();
    const { plan, maxStallMs } = options;
    const hostAliveAt = sharedTime(sharedNow());
    this.#data = { plan, maxStallMs, hostAliveAt, unreadLines: new Int32Array(new SharedArrayBuffer(4)) };
    this.#heartbeat = setInterval(() => setTime(hostAliveAt, sharedNow()), Math.min(250, maxStallMs / 10));
    // A process with a folder may have to run the member at any time, so it lives until it is stopped.
    if (!('dir' in plan)) this.#heartbeat.unref();
  }

  send(message: ToThread, port?: MessagePort): void {
    if (this.#isStopping) return port?.close();
    (this.#worker ?? this.#start()).postMessage(message, port && [port]);
  }

  /** Resolves when the thread has loaded its modules, or has ended. */
  online(): Promise<void> {
    if (this.#worker === undefined && !this.#isStopping) this.#start();
    this.#worker?.ref();
    return (this.#online ?? Promise.resolve()).then(() => void (this.#isStopping || this.#worker?.unref()));
  }

  /** The thread ends by itself: terminating it during a native call could abort the process. */
  stop(options: StopOptions): Promise<void> {
    if (!this.#isStopping) this.#worker?.postMessage({ type: 'stop', options } satisfies ToThread);
    this.#isStopping = true;
    this.#worker?.ref();
    return this.#exited.finally(() => clearInterval(this.#heartbeat));
  }

  #start(): Worker {
    const { file, plan } = this.options;
    // As a script, it also starts under flags that are meant for the application's entry, such as --input-type.
    const script = `import(${JSON.stringify(pathToFileURL(file).href)}).catch((error) => setImmediate(() => { throw error; }))`;
    // The application's preloaded modules need not run a second time, but its own state machine may need their loaders.
    const inheritsFlags = 'stateMachine' in plan && plan.stateMachine !== undefined;
    const worker = new Worker(script, {
      eval: true,
      name: 'raft',
      workerData: this.#data,
      ...(!inheritsFlags && { execArgv: [] }),
    });
    this.#worker = worker;
    this.#exited = new Promise((resolve) => worker.once('exit', () => resolve()));
    this.#online = Promise.race([this.#exited, new Promise<void>((resolve) => this.once('online', () => resolve()))]);
    worker.on('message', (message: ToHost) => this.#receive(message));
    worker.on('error', (cause) => this.options.ended(crashed(cause)));
    worker.on('exit', (code) => {
      if (!this.#isStopping) this.options.ended(crashed(new Error(`it exited with code ${code}`)));
    });
    worker.unref();
    return worker;
  }

  #receive(message: ToHost): void {
    if (message.type === 'failed') this.options.ended(received(message.error));
    else if (message.type === 'stopped') this.options.ended(null);
    else if (message.type === 'lost') this.emit('lost', message);
    else if (message.type === 'described') this.emit('described', message.profile);
    else if (message.type !== 'log') this.emit(message.type);
    else {
      Atomics.sub(this.#data.unreadLines, 0, 1);
      this.options.logger?.[message.level](JSON.parse(message.fields), message.message);
    }
  }
}

function crashed(cause: unknown): RaftError {
  const isOutOfMemory = (cause as NodeJS.ErrnoException | null)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
  const next = isOutOfMemory ? 'Raise --max-old-space-size' : 'Start the process again';
  const message = `the thread of joinCluster has ended: ${RaftError.from(cause).message}. ${next}`;
  return new RaftError('RAFT_INTERNAL', message, { cause });
}
